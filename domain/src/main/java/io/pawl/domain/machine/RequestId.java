// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a request across its retries. A member generates the ids of its own requests. That of
 * an operator's request is derived from an idempotency key of the form {@code REVISION-RANDOM}, for
 * example {@code 17-f81d4fae}.
 *
 * @param seenRevision a revision that the caller had seen before its first attempt, from which the
 *     state machine can tell whether it still retains the result
 * @param high the first half of a digest of the scope and the random part
 * @param low the second half
 */
public record RequestId(long seenRevision, long high, long low) {

  private static final Pattern KEY_FORMAT = Pattern.compile("(\\d{1,18})-([\\w-]{8,64})");

  public RequestId {
    checkArgument(seenRevision >= 0, "Negative revision %s.", seenRevision);
  }

  /**
   * Derives the id from an operator's idempotency key.
   *
   * @param scope the operator and the operation, so that the same key yields a different id for
   *     another operator or operation
   * @throws IllegalArgumentException if the key is malformed
   */
  public static RequestId of(String scope, String key) {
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

  public static RequestId read(ByteReader in) {
    return new RequestId(in.u64("seen"), in.u64("digest"), in.u64("digest"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u64(seenRevision).u64(high).u64(low);
  }
}
