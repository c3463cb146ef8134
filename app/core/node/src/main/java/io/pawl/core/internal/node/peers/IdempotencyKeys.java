// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.machine.RequestId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The keys with which an operator can retry a change safely. A key has the form `REVISION-RANDOM`,
/// for example `17-f81d4fae`.
final class IdempotencyKeys {
  private static final Pattern KEY_FORMAT = Pattern.compile("(\\d{1,18})-([\\w-]{8,64})");

  private IdempotencyKeys() {}

  /// Derives the id of a request from its key.
  ///
  /// @param scope the operator and the operation, so that the same key yields a different id for
  ///   another operator or operation
  /// @throws IllegalArgumentException if the key is malformed
  static RequestId toRequestId(String scope, String key) {
    Matcher parts = KEY_FORMAT.matcher(key);
    checkArgument(
        parts.matches(),
        "Idempotency-Key must have the form REVISION-RANDOM, such as 17-f81d4fae. Take REVISION"
            + " from GET /v1/revision, and use 8 to 64 random characters.");
    String digested = scope + "\n" + parts.group(2);
    ByteBuffer digest =
        ByteBuffer.wrap(Hashing.sha256().hashString(digested, StandardCharsets.UTF_8).asBytes());
    return new RequestId(Long.parseLong(parts.group(1)), digest.getLong(), digest.getLong());
  }
}
