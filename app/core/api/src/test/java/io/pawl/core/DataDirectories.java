// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.File;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Looks into data directories.
public final class DataDirectories {
  private DataDirectories() {}

  /// Waits until a running node has recorded that it is a member, and cleaned up after any repair.
  public static void awaitSettled(Path data) {
    File manifest = data.resolve("pawl.internal/node").toFile();
    File members = data.resolve("pawl.internal/created").toFile();
    Deadline.await(
        () -> data + " has recorded its acceptance, and finished its repair",
        () ->
            manifest.exists()
                && contentOf(manifest).contains("\"accepted\":true")
                && requireNonNull(members.list()).length == 1);
  }

  /// Opens the data directory of a node named n1, without starting that node.
  public static DataDirectory open(Path data) {
    NodeSettings settings =
        new NodeSettings(
            new NodeName("n1"),
            data,
            /* database= */ Optional.empty(),
            Engines.named("mvstore"),
            Address.of(HostAndPort.fromString("127.0.0.1:7001")),
            Address.of(HostAndPort.fromString("127.0.0.1:8001")),
            List.of(),
            /* tls= */ null,
            NodeSettings.Limits.DEFAULT,
            /* backups= */ null,
            () -> new InMemoryKek(1),
            new RatisEngine(),
            InstantSource.system(),
            "test",
            /* servesOperators= */ false);
    return DataDirectory.open(settings, stored -> {});
  }
}
