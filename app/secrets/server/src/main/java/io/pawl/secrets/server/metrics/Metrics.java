// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.metrics;

import java.util.List;
import java.util.Map;

/** Collects and exports this node's metrics. Thread-safe. */
public interface Metrics {

  /** A value that is read during a scrape. Labels must never hold a name that a client chose. */
  sealed interface Sample {
    String name();

    String help();

    Map<String, String> labels();

    double value();
  }

  /** A point-in-time measurement. */
  record Gauge(String name, String help, Map<String, String> labels, double value)
      implements Sample {
    public Gauge(String name, String help, double value) {
      this(name, help, Map.of(), value);
    }
  }

  /** A count that only a restart resets. Its name is exported with the suffix {@code _total}. */
  record Total(String name, String help, Map<String, String> labels, double value)
      implements Sample {}

  /** Where a ciphertext came from, which decides whether a failure concerns the operator. */
  enum CiphertextSource {
    STORE,
    CLIENT
  }

  /**
   * Records a request and its latency. Both labels must come from a fixed set, so that clients
   * cannot inflate the cardinality.
   */
  void record(String operation, String outcome, long nanos);

  /** Counts a ciphertext that failed authentication. */
  void recordDecryptionFailure(CiphertextSource source);

  /** Renders the recorded metrics and the given samples in the Prometheus text format. */
  String export(List<Sample> samples);
}
