// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import com.google.common.base.Throwables;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.Kek;
import io.pawl.ports.support.SystemEntropy;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Seals and opens values with the keys of a cluster, for a program that stores them itself.
 *
 * <pre>{@code
 * try (PawlClient pawl = PawlClient.connect("http://127.0.0.1:8001");
 *     Kek kek = new KekSource.InFile(Path.of("kek")).open();
 *     Vault vault = Vault.open(pawl, "billing", kek, Path.of("keys"))) {
 *   byte[] envelope = vault.seal(text, context);
 *   byte[] same = vault.open(envelope, context);
 * }
 * }</pre>
 *
 * <p>Asks the cluster for keys and a session, and not for each value. After a rotation, it moves to
 * the new key in the background. Thread-safe.
 */
public final class Vault implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Vault.class.getName());

  /** How often a vault that seals looks for a new key. */
  private static final long RENEWED_EVERY = TimeUnit.SECONDS.toNanos(10);

  private final VaultKeys keys;
  private final WriterSessions sessions;
  private final Opener opener;

  /** The last attempt to open a session under the newest key. */
  private @Nullable CompletableFuture<Sealer> renewal;

  private volatile long renewedNanos = System.nanoTime();
  private volatile @Nullable Sealer sealer;

  /** What a vault needs of a cluster. */
  interface Cluster extends Registry {
    /** The keys as of now. */
    WrappedKeys keys();
  }

  Vault(Cluster cluster, NodeName writer, Kek kek, Purpose purpose, Optional<Path> file) {
    this.keys = new VaultKeys(cluster::keys, kek, purpose, file);
    this.sessions = new WriterSessions(writer, keys.keystore(), cluster, new SystemEntropy());
    this.opener = new Opener(keys.keystore());
  }

  /**
   * Opens a vault.
   *
   * @param writer the name of the program. With TLS, it is the name in its certificate
   * @param kek that of the cluster. The caller closes it after the vault
   * @param file keeps the wrapped keys, to open values while the cluster does not answer
   * @throws Fault the cluster does not answer, and there is no file yet
   */
  public static Vault open(PawlClient client, String writer, Kek kek, Path file) {
    return open(client, writer, kek, Optional.of(file));
  }

  /** Opens a vault without a file: it needs the cluster for every key. */
  public static Vault open(PawlClient client, String writer, Kek kek) {
    return open(client, writer, kek, Optional.empty());
  }

  private static Vault open(PawlClient client, String writer, Kek kek, Optional<Path> file) {
    NodeName name = new NodeName(writer).forWriter();
    return new Vault(new ClientRegistry(client, name), name, kek, Purpose.STORAGE, file);
  }

  /**
   * Returns the envelope of a text. Waits for the cluster only if there is no session yet.
   *
   * @param context authenticated, but not stored in the envelope; opening needs the same bytes
   * @throws Fault the cluster opens no session
   */
  public byte[] seal(byte[] text, byte[] context) {
    Sealer current = sealer;
    if (current == null) {
      current = join(renew());
    } else {
      renewAfter(RENEWED_EVERY);
    }
    return current.seal(text, context);
  }

  /** The session under the newest key that is known; null before the first. */
  @Nullable Sealer sealer() {
    return sealer;
  }

  /** Looks for a new key in the background, if the last time is so long ago. */
  void renewAfter(long nanos) {
    if (System.nanoTime() - renewedNanos >= nanos) {
      var unused =
          renew()
              .exceptionally(
                  failure -> {
                    LOG.log(
                        Level.WARNING,
                        "There is no session under the newest key yet.",
                        reason(failure));
                    return null;
                  });
    }
  }

  /** Opens a session under the newest key. Callers at the same time share the attempt. */
  private synchronized CompletableFuture<Sealer> renew() {
    CompletableFuture<Sealer> last = renewal;
    if (last == null || last.isDone()) {
      renewedNanos = System.nanoTime();
      last = CompletableFuture.supplyAsync(this::newestSession, Vault::runOnNewThread);
      renewal = last;
    }
    return last;
  }

  private Sealer newestSession() {
    Sealer newest = sessions.sealer(keys.active()).join();
    sealer = newest;
    return newest;
  }

  private static void runOnNewThread(Runnable task) {
    Thread thread = new Thread(task, "pawl-session");
    thread.setDaemon(true);
    thread.start();
  }

  private static <T> T join(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw reason(e);
    }
  }

  private static RuntimeException reason(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .filter(Fault.class::isInstance)
        .map(Fault.class::cast)
        .findFirst()
        .<RuntimeException>map(fault -> new Fault(fault.sentinel(), fault.detail(), failure))
        .orElseGet(() -> new IllegalStateException("No session could be opened.", failure));
  }

  /**
   * Returns the text of an envelope. Waits for the cluster only if the key is new.
   *
   * @throws Fault {@code INTEGRITY}: the envelope or the context is not what was sealed
   */
  public byte[] open(byte[] envelope, byte[] context) {
    keys.load(Envelope.key(Bytes.copyOf(envelope)).orElseThrow());
    return opener.open(envelope, context);
  }

  /** Zeroes the keys. */
  @Override
  public void close() {
    keys.close();
  }
}
