// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.base.Stopwatch;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/// Runs YCSB's [CoreWorkload] on a [Store], in the store's own process.
///
/// This takes the place of YCSB's client, which exits after one run, and would so restart an
/// embedded database and its JIT compiler each time. As in that client, each thread starts its next
/// operation when its previous one has ended. An operation's latency includes YCSB's generators.
final class Ycsb {
  private static final int LOADING_THREADS = 8;
  private static final int RECORDS_PER_BATCH = 100;
  private static final int SIGNIFICANT_DIGITS = 2;

  private final Store store;
  private final Properties overrides;

  /// The operations of YCSB's core workloads, in the proportions that define them.
  enum Workload {
    A(Map.of("readproportion", "0.5", "updateproportion", "0.5")),
    B(Map.of("readproportion", "0.95", "updateproportion", "0.05")),
    C(Map.of("readproportion", "1")),
    E(Map.of("scanproportion", "0.95", "insertproportion", "0.05", "maxscanlength", "100")),
    F(Map.of("readproportion", "0.5", "readmodifywriteproportion", "0.5")),

    /// Workload C with [Store#getStale].
    STALE(Map.of("readproportion", "1")),

    /// Only the updates of workload A.
    UPDATES(Map.of("updateproportion", "1"));

    @SuppressWarnings("ImmutableEnumChecker") // It comes from Map.of.
    private final Map<String, String> properties;

    Workload(Map<String, String> properties) {
      this.properties = properties;
    }
  }

  /// What a run has done.
  record Result(long operations, long inserts, long micros, long p99Micros, long slowestMicros) {}

  /// @param overrides YCSB's own properties, such as `fieldcount`, take precedence over those of
  ///   the workloads
  Ycsb(Store store, Properties overrides) {
    this.store = store;
    this.overrides = overrides;
    Measurements.setProperties(new Properties());
  }

  /// Inserts the records from `first` up to `end`, in batches.
  void load(long first, long end) throws WorkloadException {
    CoreWorkload workload = newWorkload(Map.of("insertstart", Long.toString(first)), end);
    AtomicLong remaining = new AtomicLong(end - first);
    Supplier<Binding> loader =
        () -> {
          Binding binding = new Binding(store, /* readsStale= */ false, RECORDS_PER_BATCH);
          while (remaining.getAndDecrement() > 0) {
            workload.doInsert(binding, null);
          }
          binding.flush();
          return binding;
        };
    onThreads(LOADING_THREADS, loader).forEach(CompletableFuture::join);
  }

  /// Starts to run a workload on the first records that were loaded. Its inserts add the records
  /// that follow, so the next run must count those too.
  Run start(Workload workload, long records, int threads) throws WorkloadException {
    return new Run(newWorkload(workload.properties, records), workload == Workload.STALE, threads);
  }

  private CoreWorkload newWorkload(Map<String, String> specific, long records)
      throws WorkloadException {
    Properties properties = new Properties();
    properties.putAll(
        Map.of(
            "recordcount", Long.toString(records),
            // Only tells the generator of keys how many inserts to expect.
            "operationcount", "100000",
            "requestdistribution", "zipfian",
            "readproportion", "0",
            "updateproportion", "0"));
    properties.putAll(specific);
    properties.putAll(overrides);
    CoreWorkload workload = new CoreWorkload();
    workload.init(properties);
    return workload;
  }

  private static <T> List<CompletableFuture<T>> onThreads(int threads, Supplier<T> work) {
    return Stream.generate(() -> CompletableFuture.supplyAsync(work, it -> new Thread(it).start()))
        .limit(threads)
        .toList();
  }

  /// A workload in progress.
  final class Run {
    private final Stopwatch clock = Stopwatch.createStarted();
    private final List<CompletableFuture<Histogram>> latencies;
    private final AtomicLong inserts = new AtomicLong();
    private volatile boolean isStopped;

    private Run(CoreWorkload workload, boolean readsStale, int threads) {
      latencies = onThreads(threads, () -> loop(workload, readsStale));
    }

    private Histogram loop(CoreWorkload workload, boolean readsStale) {
      Binding binding = new Binding(store, readsStale, /* batchSize= */ 1);
      Histogram micros = new Histogram(SIGNIFICANT_DIGITS);
      do {
        long start = System.nanoTime();
        workload.doTransaction(binding, null);
        micros.recordValue(NANOSECONDS.toMicros(System.nanoTime() - start));
      } while (!isStopped);
      inserts.addAndGet(binding.inserts());
      return micros;
    }

    /// Waits for the operations in progress. Throws if any operation of the run has failed.
    Result stop() {
      isStopped = true;
      Histogram all = new Histogram(SIGNIFICANT_DIGITS);
      latencies.forEach(ofThread -> all.add(ofThread.join()));
      return new Result(
          all.getTotalCount(),
          inserts.get(),
          NANOSECONDS.toMicros(clock.elapsed(NANOSECONDS)),
          all.getValueAtPercentile(99),
          all.getMaxValue());
    }
  }
}
