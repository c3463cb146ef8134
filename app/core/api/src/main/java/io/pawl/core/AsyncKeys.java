// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.KeyCalls;
import io.pawl.core.internal.replica.keys.KeyListing.KeyUsage;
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

/// The operations of [Keys], as methods that return a future, like those of [AsyncDatabase]. A
/// listener runs on Pawl's threads, and never concurrently. Thread-safe.
public final class AsyncKeys {
  private final KeyCalls calls;

  AsyncKeys(Calls calls) {
    this.calls = new KeyCalls(calls);
  }

  /// See [Keys#list].
  public CompletableFuture<List<DataKey>> list() {
    return Conversions.map(
        calls.list(), ring -> ring.keys().stream().map(AsyncKeys::toApi).toList());
  }

  /// See [Keys#active].
  public CompletableFuture<Long> active(DataKey.Purpose purpose) {
    return Conversions.map(calls.active(toInternal(purpose)), DekId::value);
  }

  /// See [Keys#rotate].
  public CompletableFuture<Long> rotate(DataKey.Purpose purpose) {
    return Conversions.map(calls.rotate(toInternal(purpose)), key -> key.id().value());
  }

  /// See [Keys#scheduleRotation].
  public CompletableFuture<Void> scheduleRotation(Duration period) {
    checkArgument(
        period.isZero() || period.toHours() >= 1,
        "The rotation period must be at least an hour, or zero for never, not %s.",
        period);
    return Conversions.withoutValue(calls.scheduleRotation(period));
  }

  /// See [Keys#rotationPeriod].
  public CompletableFuture<Duration> rotationPeriod() {
    return Conversions.map(calls.list(), ring -> ring.rotationPeriod());
  }

  /// See [Keys#retire].
  public CompletableFuture<Void> retire(long id) {
    return calls.retire(new DekId(id));
  }

  /// See [Keys#rekey()].
  public CompletableFuture<Void> rekey() {
    return rekey(_ -> {});
  }

  /// See [Keys#rekey(Consumer)].
  public CompletableFuture<Void> rekey(Consumer<RekeyProgress> listener) {
    requireNonNull(listener);
    return calls.rekey(progress -> listener.accept(toApi(progress)));
  }

  /// See [Keys#kekStatus].
  public CompletableFuture<Optional<KekStatus>> kekStatus() {
    return Conversions.map(calls.list(), ring -> ring.kek().map(AsyncKeys::toApi));
  }

  /// See [Keys#replaceKek()].
  public CompletableFuture<Void> replaceKek() {
    return replaceKek(_ -> {});
  }

  /// See [Keys#replaceKek(Consumer)].
  public CompletableFuture<Void> replaceKek(Consumer<RekeyProgress> listener) {
    requireNonNull(listener);
    return calls.replaceKek(progress -> listener.accept(toApi(progress)));
  }

  // The API has its own types, so that it exposes no internal ones. Their enums match by name.

  private static Purpose toInternal(DataKey.Purpose purpose) {
    return Purpose.valueOf(purpose.name());
  }

  private static RekeyProgress toApi(Rekey.Progress progress) {
    var stage = RekeyProgress.Stage.valueOf(progress.stage().name());
    return new RekeyProgress(stage, progress.remaining());
  }

  private static KekStatus toApi(KekHistory history) {
    return new KekStatus(
        history.current().toString(),
        Lists.transform(history.stillNeeded(), KekId::toString),
        Lists.transform(history.released(), KekId::toString));
  }

  private static DataKey toApi(KeyUsage usage) {
    RingKey key = usage.key();
    return new DataKey(
        key.id().value(),
        DataKey.Purpose.valueOf(key.purpose().name()),
        usage.state() == KeyState.ACTIVE,
        Instant.ofEpochMilli(key.createdAt().unixMillis()));
  }
}
