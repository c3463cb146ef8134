// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.Slices;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.Annotations;

/**
 * Encodes mounts, for both commands and rows.
 *
 * <pre>
 * mount   path_len u16 | path | id u64 | type u8 | description_len u16 | description
 *           | default_ttl_ms u64 | max_ttl_ms u64 | settings, see {@link ValueSettings}
 *           | if there are any, from cluster version 2: annotations
 * </pre>
 */
public final class MountCodec {
  private MountCodec() {}

  public static ByteWriter write(ByteWriter out, Mount mount) {
    Mount.Settings settings = mount.settings();
    out.string(mount.path()).u64(mount.id()).u8(mount.type().code());
    out.string(settings.description()).u64(settings.defaultTtl()).u64(settings.maxTtl());
    settings.values().writeTo(out);
    return settings.annotations().isEmpty() ? out : settings.annotations().writeTo(out);
  }

  public static Mount read(ByteReader in, Slices slices) {
    return new Mount(
        in.string("path"),
        in.u64("id"),
        readType(in, slices),
        new Mount.Settings(
            in.string("description"),
            in.u64("default_ttl_ms"),
            in.u64("max_ttl_ms"),
            ValueSettings.read(in),
            in.remaining() == 0 ? Annotations.NONE : Annotations.read(in)));
  }

  public static MountType readType(ByteReader in, Slices slices) {
    int code = in.u8("type");
    if (code == MountType.TOKEN.code()) {
      return MountType.TOKEN;
    }
    for (Mountable slice : slices.implementing(Mountable.class)) {
      for (MountType type : slice.mountTypes()) {
        if (type.code() == code) {
          return type;
        }
      }
    }
    throw new IllegalArgumentException("Unknown mount type " + code + ".");
  }
}
