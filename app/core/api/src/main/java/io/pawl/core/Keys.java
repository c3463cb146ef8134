// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.call.Calls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Manages the cluster's data encryption keys. Thread-safe.
///
/// ```java
/// long old = keys.active(DataKey.Purpose.STORAGE);
/// keys.rotate(DataKey.Purpose.STORAGE);
/// keys.retire(old);
/// ```
///
/// Calls block, are retried and can be interrupted like those of the [Database]. [#retire],
/// [#rekey()] and [#replaceKek()] can fail partway, so repeat them until they succeed. For futures,
/// use [AsyncDatabase#keys()].
public final class Keys {
  private final Calls calls;

  Keys(Calls calls) {
    this.calls = calls;
  }

  /// Lists the keys that have not been retired.
  public List<DataKey> list() {
    return await(AsyncKeys::list);
  }

  /// Returns the id of the key that encrypts new data.
  public long active(DataKey.Purpose purpose) {
    return await(keys -> keys.active(purpose));
  }

  /// Activates a new key, and returns its id. No row is re-encrypted through the log, so
  /// transactions continue, and none conflicts because of the rotation. Each member then rewrites
  /// its store in the background, which pauses while that member is short of disk space. Until
  /// then, the store stays under the storage key that it began with.
  ///
  /// The old key still decrypts what it has encrypted. To destroy it, call [#retire].
  @CanIgnoreReturnValue
  public long rotate(DataKey.Purpose purpose) {
    return await(keys -> keys.rotate(purpose));
  }

  /// Sets the age at which the leader rotates both keys. While a schedule is set, the leader also
  /// retires the oldest keys that nothing needs, so that the key ring never fills up.
  ///
  /// @throws IllegalArgumentException unless the period is at least an hour, or zero for never
  public void scheduleRotation(Duration period) {
    await(keys -> keys.scheduleRotation(period));
  }

  /// Returns what [#scheduleRotation] has set, which is zero in a new cluster.
  public Duration rotationPeriod() {
    return await(AsyncKeys::rotationPeriod);
  }

  /// Destroys a key that is no longer active, once nothing needs it. When this call returns, the
  /// key is in no member's files. It can survive in earlier backups, in copies of a disk, on the
  /// disk of a node that is not a member, and in the file system's free blocks.
  ///
  /// Every member compacts its log and rewrites its store, so all must be running, and need the
  /// disk space for a copy of the store. To destroy all old keys, [#rekey()] is cheaper than one
  /// call for each.
  ///
  /// Idempotent. After a failure or an interrupt, call it again even if the key is no longer
  /// listed, because the members' files may still contain the key.
  public void retire(long id) {
    await(keys -> keys.retire(id));
  }

  /// Like [#rekey(Consumer)], without reports of its progress.
  public void rekey() {
    await(AsyncKeys::rekey);
  }

  /// Replaces every key, and erases what was removed. When this call returns, no member's files
  /// hold a key that existed before the call, or a row that was removed or overwritten before it.
  /// Use it to erase personal data.
  ///
  /// The keys and the rows can survive in earlier backups, in copies of a disk, and in the file
  /// system's free blocks. They also stay on the disk of a node that is not a member, because it
  /// was removed or has not finished joining. The call does not report such a node.
  ///
  /// The cluster keeps serving meanwhile. Every member must be running, and needs the disk space
  /// for a snapshot and a copy of its store. The call continues after an election or a member's
  /// restart, and fails if a step makes no progress within the [timeout][Database#withTimeout],
  /// with `DISK_SPACE_LOW` if it has been waiting for disk space. A member gets 30 minutes to
  /// rewrite its files, but only while it responds to status requests. No row is lost if it fails,
  /// is interrupted, or if this node crashes, but nothing counts as erased until another call
  /// succeeds.
  ///
  /// @param listener receives the progress before each step, on the calling thread. An exception
  ///   from it ends the call
  public void rekey(Consumer<RekeyProgress> listener) {
    await(keys -> keys.rekey(listener));
  }

  /// Says which KEK the cluster needs, and whether a replaced one can be destroyed. Empty until the
  /// cluster has generated its first keys.
  public Optional<KekStatus> kekStatus() {
    return await(AsyncKeys::kekStatus);
  }

  /// Like [#replaceKek(Consumer)], without reports of its progress.
  public void replaceKek() {
    await(AsyncKeys::replaceKek);
  }

  /// Replaces the KEK and every data key, once the nodes have [both KEKs][KekSource#replacing]. It
  /// wraps the keys with the new KEK, and then performs a [rekey][#rekey(Consumer)], with the same
  /// requirements and guarantees.
  ///
  /// When this call returns, no member needs the old KEK. The old KEK decrypts nothing that is
  /// written afterward, and the new KEK decrypts nothing from before the replacement. The exception
  /// is a backup or a copy of a disk from during the replacement: it can hold the old keys under
  /// the new KEK, so delete it once you have a later one.
  ///
  /// Fails with `NEW_KEK_REQUIRED` unless this node has two KEKs, and every node has the new one.
  /// After any failure, keep both KEKs, and call it again. Each call generates new keys, but once
  /// the replacement has finished, a further call leaves the KEK as it is.
  ///
  /// @param listener receives the progress of the rekey
  public void replaceKek(Consumer<RekeyProgress> listener) {
    await(keys -> keys.replaceKek(listener));
  }

  /// Performs the asynchronous form of an operation on behalf of this thread, and waits for it.
  private <T> T await(Function<AsyncKeys, CompletableFuture<T>> operation) {
    return calls.await(blocking -> operation.apply(new AsyncKeys(blocking)));
  }
}
