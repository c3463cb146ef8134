// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.infra;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.server.ports.Metrics;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Request latencies and JVM metrics, kept by the Prometheus client. */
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

  public PrometheusMetrics() {
    JvmMetrics.builder().register(registry);
  }

  @Override
  public void record(String operation, String outcome, long nanos) {
    requests.labelValues(operation, outcome).observe(Unit.nanosToSeconds(nanos));
  }

  @Override
  public String export(List<Gauge> gauges) {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    registry.scrape().forEach(all::metricSnapshot);
    for (Gauge gauge : gauges) {
      all.metricSnapshot(
          GaugeSnapshot.builder()
              .name(gauge.name())
              .help(gauge.help())
              .dataPoint(GaugeDataPointSnapshot.builder().value(gauge.value()).build())
              .build());
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, all.build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(UTF_8);
  }
}
