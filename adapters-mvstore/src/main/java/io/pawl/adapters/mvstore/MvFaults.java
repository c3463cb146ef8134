// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;

/// Tells a corrupt store from one that is only unavailable.
final class MvFaults {
  private MvFaults() {}

  /// Throws `STORE_CORRUPTED` unless the file is new, or unchanged since a clean shutdown.
  static void requireCleanShutdown(ShutdownMarker marker, Path file) throws IOException {
    ShutdownMarker.Verdict verdict = marker.verify();
    boolean isNew = verdict == ShutdownMarker.Verdict.NOT_CLOSED && Files.notExists(file);
    if (verdict != ShutdownMarker.Verdict.UNCHANGED && !isNew) {
      throw StoreError.STORE_CORRUPTED.fault(
          file
              + (verdict == ShutdownMarker.Verdict.CHANGED
                  ? " was modified or corrupted after it was last closed."
                  : " was not closed cleanly."));
    }
  }

  /// Translates an exception. `action` completes the sentence "MVStore could not ...".
  static Fault fault(String action, MVStoreException e) {
    Throwable root = Throwables.getRootCause(e);
    if (root instanceof ChecksummedFile.MismatchException mismatch) {
      return StoreError.STORE_CORRUPTED.fault(
          e, "MVStore could not %s: %s", action, mismatch.getMessage());
    }
    Sentinel sentinel =
        switch (e.getErrorCode()) {
          // MVStore closes itself after a failure.
          case DataUtils.ERROR_READING_FAILED,
              DataUtils.ERROR_WRITING_FAILED,
              DataUtils.ERROR_CLOSED ->
              StoreError.STORE_UNAVAILABLE;
          case DataUtils.ERROR_UNSUPPORTED_FORMAT -> StoreError.STORE_UNSUPPORTED;
          default -> StoreError.STORE_CORRUPTED;
        };
    // MVStore's own message lacks the operating system's reason, such as a full disk.
    String reason = root instanceof IOException ? ": " + root : "";
    return sentinel.fault(e, "MVStore could not %s: %s%s", action, e.getMessage(), reason);
  }
}
