// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Permitted;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

/** A change of one value as a client requests it, before encryption. */
public sealed interface Edit {
  ValuePath path();

  Permission permission();

  /** Encrypts the plaintext, if there is one. */
  ValueChange toChange(Permitted permitted, Sealer sealer);

  /**
   * Stores a new version.
   *
   * @param type the media type that reads return
   */
  record Store(ValuePath path, Condition condition, String type, Bytes plaintext) implements Edit {
    public Store {
      checkArgument(type.equals(type.strip()), "A media type must not start or end with a space.");
      if (plaintext.length() > Put.MAX_LENGTH) {
        // Omit the actual length: after a patch, it includes fields that the caller may not read.
        throw ApiError.VALUE_TOO_LARGE.fault("The value would exceed %s bytes.", Put.MAX_LENGTH);
      }
    }

    @Override
    public Permission permission() {
      return path.permission(Section.DATA, Capability.CREATE, Capability.UPDATE);
    }

    @Override
    public ValueChange toChange(Permitted permitted, Sealer sealer) {
      byte[] envelope = sealer.seal(plaintext.toArray(), path.name().toBytes().toArray());
      return new Put(path.name(), permitted, condition, type, Bytes.wrap(envelope));
    }
  }

  /** Deletes the current version, which can be undone. */
  record Remove(ValuePath path, Condition condition) implements Edit {

    @Override
    public Permission permission() {
      return path.permission(Section.DATA, Capability.DELETE);
    }

    @Override
    public ValueChange toChange(Permitted permitted, Sealer sealer) {
      return path.deletion(condition, /* withHistory= */ false);
    }
  }
}
