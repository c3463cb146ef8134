// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.domain.Result;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The writer registry, as seen by a process that needs an epoch to encrypt. */
public interface Registry {

  /**
   * Performs a linearizable read of a row. The future fails with a {@link
   * io.pawl.domain.fault.Fault} if the registry is unavailable.
   */
  CompletableFuture<Optional<WriterRow>> row(WriterKey key);

  /** Registers an epoch, retrying until there is a result or the timeout expires. */
  CompletableFuture<Result> register(Registration registration);
}
