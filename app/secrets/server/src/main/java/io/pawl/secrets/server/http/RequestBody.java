// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import io.netty.buffer.ByteBuf;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import java.util.Arrays;

/**
 * Collects the body of a request. Growing it throws a {@link Fault} with {@code VALUE_TOO_LARGE} or
 * {@code OVERLOADED}, before anything is allocated.
 */
final class RequestBody {
  private static final int MAX_BYTES = 2 << 20;

  /** A write holds its plaintext, its ciphertext and its encoded proposal until it commits. */
  private static final long COPIES = 3;

  private final Lease lease;
  private byte[] bytes = {};
  private int length;

  RequestBody(Lease lease) {
    this.lease = lease;
  }

  void ensureCapacity(long required) {
    if (required > MAX_BYTES) {
      throw ApiError.VALUE_TOO_LARGE.fault("The request body exceeds 2 MiB.");
    }
    if (required > bytes.length) {
      int capacity = Math.max((int) required, Math.min(MAX_BYTES, 2 * bytes.length));
      lease.reserve(COPIES * (capacity - bytes.length));
      bytes = Arrays.copyOf(bytes, capacity);
    }
  }

  void append(ByteBuf content) {
    int added = content.readableBytes();
    ensureCapacity(length + added);
    content.readBytes(bytes, length, added);
    length += added;
  }

  Bytes toBytes() {
    return Bytes.wrap(length == bytes.length ? bytes : Arrays.copyOf(bytes, length));
  }
}
