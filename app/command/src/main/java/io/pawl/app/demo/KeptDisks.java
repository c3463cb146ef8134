// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Copies the demo's data directories before and after a rekey, so that a student has disks to
/// compare with `pawl inspect`.
///
/// ```
/// kek          the key encryption key
/// before/NODE  the data directory of each node, as the tour left it
/// after/NODE   the same directory after a rekey and one more commit
/// ```
final class KeptDisks {
  private static final Table<String, Long> VISITS = Table.of("visit", Codec.UTF_8, Codec.LONG);

  private final DemoCluster cluster;
  private final Transcript transcript;

  KeptDisks(DemoCluster cluster, Transcript transcript) {
    this.cluster = cluster;
    this.transcript = transcript;
  }

  /// Requires every node to be stopped.
  ///
  /// @param destination an empty directory
  void copyTo(Path destination) throws IOException {
    Path kek = Files.copy(cluster.home().kek(), destination.resolve("kek"), COPY_ATTRIBUTES);
    Path before = copyNodesTo(destination.resolve("before"));
    transcript.show("Copy the data directories", before.toString());

    rekey();
    Path after = copyNodesTo(destination.resolve("after"));
    transcript.show("Rekey, commit, and copy them again", after.toString());

    transcript.skipLine();
    transcript.say("pawl inspect %s --html thief.html".formatted(before.resolve("n2")));
    transcript.say(
        "pawl inspect %s --html before.html --kek %s".formatted(before.resolve("n2"), kek));
    transcript.say(
        "pawl inspect %s --html after.html --kek %s".formatted(after.resolve("n2"), kek));
  }

  private void rekey() {
    cluster.startAll();
    Database database = cluster.node("n1").database();
    database.keys().rekey();
    // A rekey empties the log. This commit shows a nonce under the new raft key.
    database.run(tx -> tx.put(VISITS, "count", 1L));
    // A read waits until its member has applied the commit, so that every copy includes it.
    for (String node : cluster.names()) {
      Optional<Long> count = cluster.node(node).database().read(view -> view.get(VISITS, "count"));
      checkState(count.isPresent(), "%s lacks the commit that followed the rekey.", node);
    }
    cluster.stopAll();
  }

  private Path copyNodesTo(Path directory) throws IOException {
    Files.createDirectory(directory);
    for (String node : cluster.names()) {
      copyTree(cluster.home().data(node), directory.resolve(node));
    }
    return directory;
  }

  private static void copyTree(Path source, Path target) throws IOException {
    try (Stream<Path> paths = Files.walk(source)) {
      for (Path path : paths.toList()) {
        Files.copy(path, target.resolve(source.relativize(path)), COPY_ATTRIBUTES);
      }
    }
  }
}
