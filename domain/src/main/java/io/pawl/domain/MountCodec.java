// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * Encodes mounts, for both commands and rows.
 *
 * <pre>
 * mount   path_len u16 | path | id u64 | type u8 | description_len u16 | description
 *           | default_ttl_ms u64 | max_ttl_ms u64 | settings, see {@link ValueCodec}
 * </pre>
 */
final class MountCodec {
  private MountCodec() {}

  static ByteWriter write(ByteWriter out, Mount mount) {
    Mount.Settings settings = mount.settings();
    out.string(mount.path()).u64(mount.id()).u8(mount.type().code());
    out.string(settings.description()).u64(settings.defaultTtl()).u64(settings.maxTtl());
    return ValueCodec.write(out, settings.values());
  }

  static Mount read(ByteReader in) {
    return new Mount(
        in.string("path"),
        in.u64("id"),
        Mount.Type.ofCode(in.u8("type")),
        new Mount.Settings(
            in.string("description"),
            in.u64("default_ttl_ms"),
            in.u64("max_ttl_ms"),
            ValueCodec.readSettings(in)));
  }
}
