// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.metrics;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records the latency and the outcome of every call to a KEK. An unwrap that returns nothing is not
 * an error, because it is routine while a KEK is being replaced.
 */
record MeteredKek(Kek delegate, Histogram calls) implements Kek {
  private static final String WRAP = "wrap";
  private static final String UNWRAP = "unwrap";
  private static final String OK = "ok";
  private static final String ERROR = "error";

  MeteredKek {
    // Start each series at 0, because Prometheus sees no increase in one that first appears as 1.
    for (String operation : List.of(WRAP, UNWRAP)) {
      calls.initLabelValues(operation, OK);
      calls.initLabelValues(operation, ERROR);
    }
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return measure(WRAP, () -> delegate.wrap(binding, dek));
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    return measure(UNWRAP, () -> delegate.unwrap(binding, wrapped));
  }

  private <T> T measure(String operation, Supplier<T> call) {
    long start = System.nanoTime();
    String outcome = ERROR;
    try {
      T result = call.get();
      outcome = OK;
      return result;
    } finally {
      calls.labelValues(operation, outcome).observe(Unit.nanosToSeconds(System.nanoTime() - start));
    }
  }

  @Override
  public List<Kek> all() {
    return delegate.all().stream().<Kek>map(kek -> new MeteredKek(kek, calls)).toList();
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
