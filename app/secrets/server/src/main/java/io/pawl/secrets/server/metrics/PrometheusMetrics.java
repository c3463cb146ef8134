// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;

import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.ports.kek.Kek;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntSupplier;

/** The metrics of a node and its JVM, kept by the Prometheus client. */
public final class PrometheusMetrics implements Metrics {
  private final PrometheusRegistry registry = new PrometheusRegistry();

  private final Histogram requests =
      Histogram.builder()
          .name("pawl_request_seconds")
          .help("How long requests took, from parsing to the audit record.")
          .labelNames("operation", "outcome")
          .classicOnly()
          .classicUpperBounds(0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.5, 2.5)
          .withoutExemplars()
          .register(registry);

  private final Counter deletedAuditFiles =
      Counter.builder()
          .name("pawl_audit_files_deleted_total")
          .help("Rotated audit log files that were deleted to stay within the size limit.")
          .withoutExemplars()
          .register(registry);

  private final Histogram kekCalls =
      Histogram.builder()
          .name("pawl_kek_seconds")
          .help("How long calls to the KEK took.")
          .labelNames("operation", "outcome")
          .classicOnly()
          .classicUpperBounds(0.001, 0.01, 0.05, 0.25, 1, 5)
          .withoutExemplars()
          .register(registry);

  private final Counter decryptionFailures =
      Counter.builder()
          .name("pawl_decryption_failures_total")
          .help("Ciphertexts that failed authentication.")
          .labelNames("source")
          .withoutExemplars()
          .register(registry);

  private final Counter scrubs =
      Counter.builder()
          .name("pawl_scrubs_total")
          .help("Background checks of the store, the log and the snapshot.")
          .labelNames("outcome")
          .withoutExemplars()
          .register(registry);

  public PrometheusMetrics() {
    for (Scrubber.Outcome outcome : Scrubber.Outcome.values()) {
      scrubs.initLabelValues(Json.name(outcome));
    }
    JvmMetrics.builder().register(registry);
    for (CiphertextSource source : CiphertextSource.values()) {
      decryptionFailures.initLabelValues(Json.name(source));
    }
  }

  /** Returns a view of a KEK whose calls are measured. */
  public Kek meter(Kek kek) {
    return new MeteredKek(kek, kekCalls);
  }

  /** Exports when the CAs of members and of clients expire. Call this at most once. */
  public void watchAuthorities(Credentials members, Credentials clients) {
    GaugeWithCallback.builder()
        .name("pawl_ca_expiry_timestamp_seconds")
        .help("When the first of the trusted CAs expires.")
        .labelNames("ca")
        .callback(
            gauge -> {
              gauge.call((double) members.caExpiry().getEpochSecond(), "members");
              gauge.call((double) clients.caExpiry().getEpochSecond(), "clients");
            })
        .register(registry);
  }

  /** Exports how many of the nodes that this one knows run in another cluster. */
  public void watchForeignPeers(IntSupplier count) {
    GaugeWithCallback.builder()
        .name("pawl_foreign_peers")
        .help("Members and --join nodes that run in another cluster than this node.")
        .callback(gauge -> gauge.call(count.getAsInt()))
        .register(registry);
  }

  public void recordScrub(Scrubber.Outcome outcome) {
    scrubs.labelValues(Json.name(outcome)).inc();
  }

  public void recordAuditFileDeletion() {
    deletedAuditFiles.inc();
  }

  @Override
  public void record(String operation, String outcome, long nanos) {
    requests.labelValues(operation, outcome).observe(Unit.nanosToSeconds(nanos));
  }

  @Override
  public void recordDecryptionFailure(CiphertextSource source) {
    decryptionFailures.labelValues(Json.name(source)).inc();
  }

  @Override
  public String export(List<Sample> samples) {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    registry.scrape().forEach(all::metricSnapshot);
    for (List<Sample> family : samples.stream().collect(groupingBy(Sample::name)).values()) {
      all.metricSnapshot(family.get(0) instanceof Total ? counter(family) : gauge(family));
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, all.build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(UTF_8);
  }

  private static GaugeSnapshot gauge(List<Sample> family) {
    GaugeSnapshot.Builder snapshot =
        GaugeSnapshot.builder().name(family.get(0).name()).help(family.get(0).help());
    for (Sample sample : family) {
      snapshot.dataPoint(
          GaugeDataPointSnapshot.builder().labels(labels(sample)).value(sample.value()).build());
    }
    return snapshot.build();
  }

  private static CounterSnapshot counter(List<Sample> family) {
    CounterSnapshot.Builder snapshot =
        CounterSnapshot.builder().name(family.get(0).name()).help(family.get(0).help());
    for (Sample sample : family) {
      snapshot.dataPoint(
          CounterDataPointSnapshot.builder().labels(labels(sample)).value(sample.value()).build());
    }
    return snapshot.build();
  }

  private static Labels labels(Sample sample) {
    Labels.Builder labels = Labels.builder();
    sample.labels().forEach(labels::label);
    return labels.build();
  }
}
