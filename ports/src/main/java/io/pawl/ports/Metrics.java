// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import java.util.List;

/** The measurements of this node. Thread-safe. */
public interface Metrics {

  /** A measurement at one moment. */
  record Gauge(String name, String help, double value) {}

  /** Counts a request. Both labels come from a fixed set, which clients cannot extend. */
  void record(String operation, String outcome, long nanos);

  /** Renders everything recorded so far, and these gauges, in Prometheus' text format. */
  String export(List<Gauge> gauges);
}
