// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * Identifies one run of the authorization code flow.
 *
 * @param expiresAt in Unix milliseconds
 */
public record FlowId(long expiresAt, Bytes randomPart) {
  public static final int RANDOM_LENGTH = 16;

  public FlowId {
    checkArgument(expiresAt >= 0 && randomPart.length() == RANDOM_LENGTH, "Malformed flow id.");
  }

  public static FlowId read(ByteReader in) {
    return new FlowId(in.u64("expires_at_ms"), in.bytes(RANDOM_LENGTH, "random"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u64(expiresAt).bytes(randomPart);
  }
}
