// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.app.replica.jobs.Threads;
import io.pawl.app.replica.keys.KeyGenerator;
import io.pawl.app.replica.keys.RaftCipher;
import io.pawl.app.replica.keys.StorageCipher;
import io.pawl.app.replica.keys.UnwrappedKeys;
import io.pawl.app.replica.keys.WriterSessions;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.system.Entropy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of an encrypted, replicated state machine: a store, a log, and the keys that protect
 * both. It works with any catalog that has the {@link RegistrySlice}. Thread-safe.
 */
public final class Replica implements AutoCloseable {
  /** How often to call {@link #maintainKeys}. */
  public static final Duration KEY_CHECK_INTERVAL = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final Entropy entropy;
  private final ResourceStack closeables;
  private final State stored;
  private final UnwrappedKeys keys;
  private final KeyGenerator generator;
  private final StoreApplier applier;
  private final RaftCipher raftCipher;
  private final RunningLog log;
  private final WriterSessions sessions;

  /**
   * What a replica needs apart from its store and its log.
   *
   * @param name under which it registers its epochs
   * @param isFirstMember whether it initializes the cluster, as opposed to joining it
   * @param unixMillis the clock by which new keys are dated
   * @param reservedBytes the disk space that snapshots must leave free for the log
   * @param beforeUpgrade receives each higher cluster version before the store does
   */
  public record Settings(
      Catalog catalog,
      ClusterId cluster,
      NodeName name,
      boolean isFirstMember,
      Kek kek,
      Entropy entropy,
      LongSupplier unixMillis,
      long reservedBytes,
      Consumer<ClusterVersion> beforeUpgrade) {
    public Settings {
      checkArgument(
          !catalog.slices().implementing(RegistrySlice.class).isEmpty(),
          "The catalog has no writer registry. Add a RegistrySlice.");
    }
  }

  /**
   * What the log needs from its replica.
   *
   * @param stored see {@link #storedState}
   * @param bootstraps whether the log starts a cluster, as opposed to waiting to be added to one
   * @param notReadyReason why this member must not be elected at the moment
   */
  public record LogContext(
      Applier applier,
      LogCipher cipher,
      State stored,
      boolean bootstraps,
      Supplier<Optional<String>> notReadyReason) {}

  /**
   * Starts a replica, which takes over the store. If that fails, the store is closed.
   *
   * @throws Fault if the keys cannot be unwrapped, or the log cannot start
   */
  public static Replica open(
      Settings settings, WriterRegistryStore store, Function<LogContext, RunningLog> startLog) {
    ResourceStack closeables = new ResourceStack();
    try {
      return new Replica(settings, closeables.add(store), startLog, closeables);
    } catch (RuntimeException | Error e) {
      closeables.closeAfter(e);
      throw e;
    }
  }

  private Replica(
      Settings settings,
      WriterRegistryStore store,
      Function<LogContext, RunningLog> startLog,
      ResourceStack closeables) {
    this.closeables = closeables;
    entropy = settings.entropy();
    stored = settings.catalog().state(store);
    keys = closeables.add(new UnwrappedKeys(settings.kek(), new Keystore(settings.cluster())));
    Optional<KeyRing> ring = KeyTable.ring(stored);
    ring.ifPresent(keys::load);
    generator = new KeyGenerator(settings.name(), keys, entropy, settings.unixMillis());
    applier =
        new StoreApplier(
            settings.catalog(),
            settings.cluster(),
            store,
            keys::find,
            settings.reservedBytes(),
            settings.beforeUpgrade());
    raftCipher = RaftCipher.of(settings.catalog(), keys, stored);

    // Never bootstrap from a store that has keys but no applied position: it has lost that row.
    boolean bootstraps =
        settings.isFirstMember() && (ring.isEmpty() || applier.applied().index() > 0);
    if (bootstraps && ring.isEmpty()) {
      raftCipher.offer(generator.bootstrap(stored));
    }
    log =
        closeables.add(
            startLog.apply(
                new LogContext(applier, raftCipher, stored, bootstraps, this::notReadyReason)));
    sessions = new WriterSessions(settings.name(), keys.keystore(), log, state(), entropy);
  }

  private Optional<String> notReadyReason() {
    return raftCipher.canLead()
        ? keys.problem().map(Fault::getMessage)
        : Optional.of("It has no raft key yet.");
  }

  /**
   * Proposes the initial keys if this member leads a new cluster, and {@linkplain #adoptLatestKeys
   * adopts the latest ones}. Blocks, and must be called periodically.
   */
  public void maintainKeys() {
    try {
      proposeFirstKeys();
      adoptLatestKeys().join();
    } catch (RuntimeException e) {
      Throwable cause = Throwables.getRootCause(e);
      boolean isRoutine = cause instanceof Fault fault && fault.sentinel() == LogError.NO_LEADER;
      if (!isRoutine) {
        LOG.warn("Cannot start using the cluster's latest keys. The node will retry.", e);
      }
    }
  }

  private void proposeFirstKeys() {
    if (KeyTable.ring(stored).isEmpty() && log.status().role() == MemberRole.LEADER) {
      RequestId id = entropy.requestId(stored.revision());
      raftCipher.bootstrap().ifPresent(first -> log.propose(new Proposal(id, first)).join());
    }
  }

  /**
   * Unwraps newly added keys, and registers an epoch under the active raft key, so that this member
   * can append as soon as it is elected. May block on the KEK, but not on the log.
   */
  public CompletableFuture<?> adoptLatestKeys() {
    Optional<KeyRing> ring = KeyTable.ring(stored);
    if (ring.isEmpty()) {
      return completedFuture(null);
    }
    keys.refresh(ring.get());
    destroyRetiredKeys(ring.get());
    return raftCipher.sealUnder(ring.get().activeRaft(), sessions);
  }

  /**
   * Zeroes the retired keys. Other keys that are missing from the ring are kept, because they may
   * belong to entries that have yet to be applied.
   */
  private void destroyRetiredKeys(KeyRing ring) {
    for (DekId id : keys.keystore().ids()) {
      if (ring.find(id).isEmpty() && KeyTable.isRetired(stored, id)) {
        keys.keystore().remove(id);
        sessions.forget(id);
      }
    }
  }

  /**
   * Encrypts under the active storage key, and returns the envelope. The first use of a key blocks,
   * to unwrap it and to register an epoch. This member may not have applied the latest rotation, so
   * the command that stores the envelope must check its key.
   *
   * @param context associated data, which is authenticated but not stored
   * @throws Fault if the KEK or a leader is needed but unavailable
   */
  public Bytes encrypt(Bytes plaintext, Bytes context) {
    return await(cipher(() -> {}).encrypt(plaintext, context, Threads.DIRECT));
  }

  /**
   * Decrypts an envelope from this member's {@link #state}. The first use of a key may block on the
   * KEK.
   *
   * @throws Fault {@code INTEGRITY} if the envelope or its context has been modified
   */
  public Bytes decrypt(BoundEnvelope stored) {
    return await(cipher(() -> {}).decrypt(stored, Threads.DIRECT));
  }

  /** Encrypts and decrypts for callers that must not block. */
  public StorageCipher cipher(Runnable onDamage) {
    return new StorageCipher(state(), keys, sessions, onDamage);
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof Fault fault ? fault : e;
    }
  }

  /** What this member has applied. Reads fail while it installs a snapshot. */
  public State state() {
    return applier.readableState();
  }

  /**
   * Like {@link #state}, but while a snapshot is being installed, reads succeed and may miss rows.
   */
  public State storedState() {
    return stored;
  }

  public RunningLog log() {
    return log;
  }

  public StoreApplier applier() {
    return applier;
  }

  public UnwrappedKeys keys() {
    return keys;
  }

  public KeyGenerator generator() {
    return generator;
  }

  public RaftCipher raftCipher() {
    return raftCipher;
  }

  public WriterSessions sessions() {
    return sessions;
  }

  /** Stops the log, zeroes the keys, and closes the store. */
  @Override
  public void close() {
    closeables.close();
  }
}
