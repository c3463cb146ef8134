// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.ports;

import java.util.List;

/** Collects and exports this node's metrics. Thread-safe. */
public interface Metrics {

  /** A point-in-time measurement. */
  record Gauge(String name, String help, double value) {}

  /**
   * Records a request and its latency. Both labels must come from a fixed set, so that clients
   * cannot inflate the cardinality.
   */
  void record(String operation, String outcome, long nanos);

  /** Renders the recorded metrics and the given gauges in the Prometheus text format. */
  String export(List<Gauge> gauges);
}
