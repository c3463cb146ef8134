// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections between members last indefinitely, so they must not outlive their CA. */
@Tag("faults")
final class RemovedCaTest {
  @TempDir Path directory;

  @Test
  void a_member_is_disconnected_when_its_ca_is_removed_and_returns_with_a_new_certificate()
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore")) {
      TestCa kept = cluster.memberCa();
      TestCa removed = new TestCa(Files.createDirectory(directory.resolve("removed")), "removed");
      Path keptOnly = Files.copy(kept.file(), directory.resolve("kept.pem"));
      Files.writeString(kept.file(), Files.readString(keptOnly) + Files.readString(removed.file()));
      Path both = Files.copy(kept.file(), directory.resolve("both.pem"));
      var files = removed.issueForHost("n2").withAuthorities(cluster.clientCa().file());
      cluster.node(cluster.add("mvstore")).security = new Security(files, both, Set.of(), false);
      cluster.start(1);
      TestHttpClient second =
          new TestHttpClient(cluster.node(1).port(), Credentials.trusting(both));
      second.awaitReady();
      Deadline.await(() -> cluster.member(0).members().size() == 2);
      Deadline.await(() -> cluster.member(0).put("a", "1").statusCode() == 204);

      Files.move(keptOnly, kept.file(), ATOMIC_MOVE);

      Deadline.await(() -> "the quorum is lost", () -> !second.notReadyReason().isEmpty());

      var renewed = kept.issueForHost("n2");
      Files.move(renewed.key(), files.key(), ATOMIC_MOVE);
      Files.move(renewed.certificate(), files.certificate(), ATOMIC_MOVE);

      second.awaitReady();
      Deadline.await(() -> cluster.member(0).put("a", "2").statusCode() == 204);
    }
  }
}
