// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.call.Calls;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// An application with one table of strings, below the API's codecs.
public final class RawLedger {
  private RawLedger() {}

  public static CompletableFuture<String> put(Calls calls, String key, String value) {
    return calls.transact(run -> {
      run.put(storedKey(key), Bytes.utf8(value), () -> {});
      return value;
    });
  }

  public static CompletableFuture<Optional<String>> get(Calls calls, String key) {
    return calls.transact(run -> run.get(storedKey(key)).flatMap(Bytes::decodeUtf8));
  }

  /// The key under which the state machine stores an entry.
  public static Bytes storedKey(String key) {
    return ApplicationRows.prefixOf("entry").concat(Bytes.utf8(key));
  }
}
