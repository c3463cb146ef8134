// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.call.KeyCalls;
import io.pawl.core.internal.replica.keys.KeyLifecycle.KeyUsage;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Manages the cluster's data encryption keys. Calls are retried like those of the {@link Database}.
 * {@link #retire}, {@link #rekey()} and {@link #replaceKek()} can fail partway, so repeat them
 * until they succeed. Thread-safe.
 *
 * <pre>{@code
 * long old = keys.active(DataKey.Purpose.STORAGE).join();
 * keys.rotate(DataKey.Purpose.STORAGE).join();
 * keys.retire(old).join();
 * }</pre>
 */
public final class Keys {

  private final KeyCalls calls;

  Keys(KeyCalls calls) {
    this.calls = calls;
  }

  /** Lists the keys that have not been retired. */
  public CompletableFuture<List<DataKey>> list() {
    return Conversions.map(calls.list(), ring -> ring.keys().stream().map(Keys::describe).toList());
  }

  /** Returns the id of the key that encrypts new data. */
  public CompletableFuture<Long> active(DataKey.Purpose purpose) {
    return Conversions.map(calls.active(toDomain(purpose)), DekId::value);
  }

  /**
   * Activates a new key, and returns its id. No row is re-encrypted through the log, so
   * transactions continue, and none conflicts because of the rotation. Each member then rewrites
   * its store in the background, which pauses while that member is short of disk space. Until then,
   * the store stays under the storage key that it began with.
   *
   * <p>The old key still decrypts what it has encrypted. To destroy it, call {@link #retire}.
   */
  public CompletableFuture<Long> rotate(DataKey.Purpose purpose) {
    return Conversions.map(calls.rotate(toDomain(purpose)), key -> key.id().value());
  }

  /**
   * Sets the age at which the leader rotates both keys. While a schedule is set, the leader also
   * retires the oldest keys that nothing needs, so that the key ring never fills up.
   *
   * @throws IllegalArgumentException unless the period is at least an hour, or zero for never
   */
  public CompletableFuture<Void> scheduleRotation(Duration period) {
    checkArgument(
        period.isZero() || period.toHours() >= 1,
        "The rotation period must be at least an hour, or zero for never, not %s.",
        period);
    return Conversions.withoutValue(calls.scheduleRotation(period));
  }

  /** Returns what {@link #scheduleRotation} has set, which is zero in a new cluster. */
  public CompletableFuture<Duration> rotationPeriod() {
    return Conversions.map(calls.list(), ring -> ring.rotationPeriod());
  }

  /**
   * Destroys a key that is no longer active, once nothing needs it. When this call completes, the
   * key is in no member's files. It can survive in earlier backups, in copies of a disk, and in the
   * file system's free blocks.
   *
   * <p>Every member compacts its log and rewrites its store, so all must be running, and need the
   * disk space for a copy of the store. To destroy all old keys, {@link #rekey()} is cheaper than
   * one call for each.
   *
   * <p>Idempotent. After a failure or a cancellation, call it again even if the key is no longer
   * listed, because the members' files may still contain the key.
   */
  public CompletableFuture<Void> retire(long id) {
    return Conversions.withoutValue(calls.retire(new DekId(id)));
  }

  /** Like {@link #rekey(Consumer)}, without reports of its progress. */
  public CompletableFuture<Void> rekey() {
    return rekey(progress -> {});
  }

  /**
   * Replaces every key, and erases what was removed. When this call completes, no member's files
   * hold a key that existed before the call, or a row that was removed or overwritten before it.
   * Both can survive in earlier backups, in copies of a disk, and in the file system's free blocks.
   * Use it to erase personal data.
   *
   * <p>The cluster keeps serving meanwhile. Every member must be running, and needs the disk space
   * for a snapshot and a copy of its store. The call continues after an election or a member's
   * restart, and fails if a step makes no progress for 30 seconds, with {@code DISK_SPACE_LOW} if
   * it has been waiting for disk space. A member gets 30 minutes to rewrite its files, but only
   * while it responds to status requests. No row is lost if it fails, is canceled, or if this node
   * crashes, but nothing counts as erased until another call succeeds.
   *
   * @param listener receives the progress before each step, on one thread at a time. An exception
   *     from it ends the call
   */
  public CompletableFuture<Void> rekey(Consumer<RekeyProgress> listener) {
    requireNonNull(listener);
    return Conversions.withoutValue(calls.rekey(progress -> listener.accept(describe(progress))));
  }

  /**
   * Says which KEK the cluster needs, and whether a replaced one can be destroyed. Empty until the
   * cluster has generated its first keys.
   */
  public CompletableFuture<Optional<KekStatus>> kekStatus() {
    return Conversions.map(calls.list(), ring -> ring.kek().map(Keys::describe));
  }

  /** Like {@link #replaceKek(Consumer)}, without reports of its progress. */
  public CompletableFuture<Void> replaceKek() {
    return replaceKek(progress -> {});
  }

  /**
   * Replaces the KEK and every data key, once the nodes have {@linkplain KekSource#replacing both
   * KEKs}. It wraps the keys with the new KEK, and then performs a {@linkplain #rekey(Consumer)
   * rekey}, with the same requirements and guarantees.
   *
   * <p>When this call completes, no member needs the old KEK. The old KEK decrypts nothing that is
   * written afterward, and the new KEK decrypts nothing from before the replacement. The exception
   * is a backup or a copy of a disk from during the replacement: it can hold the old keys under the
   * new KEK, so delete it once you have a later one.
   *
   * <p>Fails with {@code MEMBERS_NOT_READY} unless this node has two KEKs, and every node has the
   * new one. After any failure, keep both KEKs, and call it again. Each call generates new keys,
   * but once the replacement has finished, a further call leaves the KEK as it is.
   *
   * @param listener receives the progress of the rekey
   */
  public CompletableFuture<Void> replaceKek(Consumer<RekeyProgress> listener) {
    requireNonNull(listener);
    return Conversions.withoutValue(
        calls.replaceKek(progress -> listener.accept(describe(progress))));
  }

  private static RekeyProgress describe(Rekey.Progress progress) {
    return new RekeyProgress(
        switch (progress.stage()) {
          case ROTATING -> RekeyProgress.Stage.ROTATING;
          case RETIRING -> RekeyProgress.Stage.RETIRING;
          case ERASING -> RekeyProgress.Stage.ERASING;
          case DONE -> RekeyProgress.Stage.DONE;
        },
        progress.remaining());
  }

  private static KekStatus describe(KekHistory history) {
    return new KekStatus(
        history.current().toString(),
        Lists.transform(history.stillNeeded(), KekId::toString),
        Lists.transform(history.released(), KekId::toString));
  }

  private static DataKey describe(KeyUsage usage) {
    RingKey key = usage.key();
    return new DataKey(
        key.id().value(),
        switch (key.purpose()) {
          case STORAGE -> DataKey.Purpose.STORAGE;
          case RAFT -> DataKey.Purpose.RAFT;
        },
        usage.state() == KeyState.ACTIVE,
        Instant.ofEpochMilli(key.createdAt().unixMillis()));
  }

  private static Purpose toDomain(DataKey.Purpose purpose) {
    return switch (purpose) {
      case STORAGE -> Purpose.STORAGE;
      case RAFT -> Purpose.RAFT;
    };
  }
}
