// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.app.client.PawlClient;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.EnvelopeCipher;
import io.pawl.ports.Kek;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Seals and opens the entries of another replicated log. Sealing never waits: sessions are opened
 * in the background.
 */
public final class LogVault implements EnvelopeCipher, AutoCloseable {
  private static final long RETRIED_EVERY = TimeUnit.SECONDS.toNanos(1);
  private static final long RENEWED_EVERY = TimeUnit.SECONDS.toNanos(10);

  private final Vault vault;

  LogVault(Vault vault) {
    this.vault = vault;
    vault.renewAfter(0);
  }

  /** Opens a vault, as {@link Vault#open} does. Close the servers that use it first. */
  public static LogVault open(PawlClient client, String writer, Kek kek, Path file) {
    NodeName name = new NodeName(writer).forWriter();
    return new LogVault(
        new Vault(new ClientRegistry(client, name), name, kek, Purpose.RAFT, Optional.of(file)));
  }

  @Override
  public boolean canSeal() {
    boolean hasSession = vault.sealer() != null;
    vault.renewAfter(hasSession ? RENEWED_EVERY : RETRIED_EVERY);
    return hasSession;
  }

  @Override
  public byte[] seal(byte[] text, byte[] context) {
    Sealer sealer = vault.sealer();
    checkState(sealer != null, "The vault has no session yet.");
    return sealer.seal(text, context);
  }

  @Override
  public byte[] open(byte[] envelope, byte[] context) {
    return vault.open(envelope, context);
  }

  @Override
  public void close() {
    vault.close();
  }
}
