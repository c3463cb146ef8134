// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Counts and times a node's calls to its KEKs. Thread-safe, and takes no lock.
///
/// A call's time is added while the call runs. If it were added at the end, a KEK that hangs would
/// look like one that is not used.
public final class KekMeter {
  private final AtomicReference<Usage> latest =
      new AtomicReference<>(new Usage(0, 0, 0, Duration.ZERO, System.nanoTime()));

  /// The totals up to a moment.
  ///
  /// @param calls the calls that have begun
  /// @param running the calls that have begun and not ended
  /// @param failures the calls that have thrown
  /// @param time the sum of the durations of all calls
  /// @param asOfNanos the moment, according to [System#nanoTime]
  public record Usage(long calls, int running, long failures, Duration time, long asOfNanos) {
    private Usage untilNow() {
      long now = System.nanoTime();
      Duration added = Duration.ofNanos(now - asOfNanos).multipliedBy(running);
      return new Usage(calls, running, failures, time.plus(added), now);
    }

    private Usage withCallBegun() {
      return new Usage(calls + 1, running + 1, failures, time, asOfNanos);
    }

    private Usage withCallEnded() {
      return new Usage(calls, running - 1, failures, time, asOfNanos);
    }

    private Usage withFailure() {
      return new Usage(calls, running, failures + 1, time, asOfNanos);
    }
  }

  /// Returns a KEK whose calls this meter records. It takes ownership of the delegate.
  public Kek measure(Kek delegate) {
    return new MeasuredKek(delegate);
  }

  /// Returns the current totals. It also stores them, so that no later result can have less time,
  /// even if a call is ending at this moment.
  public Usage usage() {
    return requireNonNull(latest.updateAndGet(Usage::untilNow));
  }

  private <T> T measureCall(Supplier<T> call) {
    latest.updateAndGet(usage -> usage.untilNow().withCallBegun());
    try {
      return call.get();
    } catch (RuntimeException e) {
      latest.updateAndGet(Usage::withFailure);
      throw e;
    } finally {
      latest.updateAndGet(usage -> usage.untilNow().withCallEnded());
    }
  }

  private final class MeasuredKek implements Kek {
    private final Kek delegate;

    MeasuredKek(Kek delegate) {
      this.delegate = delegate;
    }

    @Override
    public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
      return measureCall(() -> delegate.wrap(binding, dek));
    }

    /// An empty result is no failure, because it is how a node finds out which of its two KEKs has
    /// wrapped a key.
    @Override
    public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
      return measureCall(() -> delegate.unwrap(binding, wrapped));
    }

    @Override
    public List<Kek> all() {
      return delegate.all().stream().map(KekMeter.this::measure).toList();
    }

    @Override
    public String kind() {
      return delegate.kind();
    }

    @Override
    public String id() {
      return delegate.id();
    }

    @Override
    public void close() {
      delegate.close();
    }
  }
}
