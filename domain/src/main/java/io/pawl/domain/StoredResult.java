// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;

/**
 * The outcome of a command, in the form that the state keeps for retries. Unlike a {@link Result},
 * it cannot hold a message, so members that word their errors differently store the same bytes.
 *
 * <pre>
 * done      01 | revision u64 | version u64
 * refused   02 | code u16 | names, each: length u16 | UTF-8 | numbers, each: u64
 * </pre>
 */
public sealed interface StoredResult permits Done, Refusal {

  /** Returns the result for the client, with the message of a refusal rendered. */
  Result toResult();

  static Bytes encode(StoredResult result) {
    if (result instanceof Done done) {
      return new ByteTape().u8(1).u64(done.revision()).u64(done.version()).bytes();
    }
    return ((Refusal) result).writeTo(new ByteTape().u8(2)).bytes();
  }

  static Decoded<StoredResult> decode(Bytes bytes) {
    return Decoded.parse(
        bytes,
        Sentinel.STORED_VALUE_MALFORMED,
        cursor -> {
          int kind = cursor.u8("kind");
          cursor.require(kind == 1 || kind == 2, "Unknown result kind %s.", kind);
          return kind == 1
              ? new Done(cursor.u64("revision"), cursor.u64("version"))
              : Refusal.read(cursor);
        });
  }
}
