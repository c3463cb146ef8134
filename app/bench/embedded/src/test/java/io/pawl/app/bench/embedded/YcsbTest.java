// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.bench.embedded.Ycsb.Workload;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import site.ycsb.StringByteIterator;

/// A system must not get a rate for work that it has not done.
final class YcsbTest {
  private static final int RECORDS = 250;
  private static final int THREADS = 4;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"pawl", "h2", "sqlcipher"})
  void every_workload_runs_and_every_insert_adds_a_record(String system) throws Exception {
    try (Store store = open(system, /* keepsDefaults= */ false)) {
      Ycsb ycsb = new Ycsb(store, new Properties());
      ycsb.load(0, RECORDS);

      long records = RECORDS;
      for (Workload workload : Workload.values()) {
        Ycsb.Result result = ycsb.start(workload, records, THREADS).stop();
        assertThat(result.operations()).isGreaterThanOrEqualTo(THREADS);
        records += result.inserts();
      }

      assertThat(store.scan("", (int) records + 1)).hasSize((int) records);
    }
  }

  @ParameterizedTest
  @CsvSource({"pawl, false", "h2, false", "h2, true", "sqlcipher, false", "sqlcipher, true"})
  void concurrent_updates_of_different_fields_are_all_kept(String system, boolean keepsDefaults)
      throws Exception {
    try (Store store = open(system, keepsDefaults)) {
      store.put(Map.of("key", new byte[0]));

      IntStream.range(0, 200)
          .parallel()
          .forEach(field ->
              new Binding(store, /* readsStale= */ false, /* batchSize= */ 1)
                  .update("", "key", Map.of("field" + field, new StringByteIterator("new"))));

      assertThat(Records.decode(store.get("key").orElseThrow()).values())
          .hasSize(200)
          .allMatch(content -> new String(content.toArray(), UTF_8).equals("new"));
    }
  }

  @Test
  void a_missing_record_fails_the_run() throws Exception {
    try (Store empty = open("h2", /* keepsDefaults= */ true)) {
      Ycsb.Run run = new Ycsb(empty, new Properties()).start(Workload.C, RECORDS, THREADS);

      assertThatThrownBy(run::stop).rootCause().hasMessageMatching("The record .* is missing.");
    }
  }

  private Store open(String system, boolean keepsDefaults) throws Exception {
    Properties properties = new Properties();
    properties.setProperty("name", "n1");
    properties.setProperty("engine", "mvstore");
    properties.setProperty("data", directory.resolve("data").toString());
    properties.setProperty("kek", directory.resolve("kek").toString());
    if (keepsDefaults) {
      properties.setProperty("defaults", "true");
    }
    Settings settings = new Settings(properties);
    if (system.equals("pawl")) {
      PawlStore.create(settings);
    }
    return Application.open(system, settings);
  }
}
