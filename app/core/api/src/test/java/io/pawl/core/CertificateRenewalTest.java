// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// What running members do when their certificates and CAs are replaced.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class CertificateRenewalTest {
  private final Path home;
  private final TestCa ca;

  CertificateRenewalTest(@TempDir Path home) {
    this.home = home;
    this.ca = new TestCa(home, "members");
  }

  @Test
  void a_member_keeps_its_certificate_if_peers_would_refuse_the_renewal() {
    try (Nodes nodes = new Nodes(home, 2)) {
      Node first = nodes.start(0, nodes.builderWithTls(0, ca.issueForServer("n0"), ca));
      first.awaitReady(TIMEOUT);

      ca.issue("n0"); // Overwrites the files with a certificate that names no host.

      await(() -> warnsOfItsCertificate(first));
      nodes.start(1, nodes.builderWithTls(1, ca.issueForServer("n1"), ca)).awaitReady(TIMEOUT);

      ca.issueForServer("n0");
      await(() -> !warnsOfItsCertificate(first));
    }
  }

  private static boolean warnsOfItsCertificate(Node node) {
    return node.health().warnings().stream()
        .anyMatch(it -> it.kind() == Warning.Kind.CERTIFICATE_INVALID);
  }

  @Test
  void a_member_is_not_ready_until_its_expired_ca_is_renewed() {
    TlsFiles files = ca.issueForServer("n0");
    try (Nodes nodes = new Nodes(home, 1)) {
      // A running member would reject this file, and keep the CA's valid certificate.
      ca.reissue(Duration.ofDays(-1));

      Node node = nodes.start(0, nodes.builderWithTls(0, files, ca));

      nodes.awaitProblem(0, "The certificate of this member's CA expired");
      assertThat(node.metrics().certificateExpiry().orElseThrow()).isBefore(Instant.now());

      ca.reissue(Duration.ofDays(30));
      node.awaitReady(TIMEOUT);
    }
  }

  /// Connections between members last indefinitely, so they must not outlive their CA.
  @Test
  void a_member_is_disconnected_when_its_ca_is_removed_and_returns_with_a_new_certificate()
      throws IOException {
    TestCa removed = new TestCa(home, "removed");
    String bothCas = Files.readString(ca.file()) + Files.readString(removed.file());
    List<TlsFiles> files = List.of(ca.issueForServer("n0"), removed.issueForServer("n1"));
    List<Path> trusted =
        List.of(
            Files.writeString(home.resolve("trusted-by-n0.pem"), bothCas),
            Files.writeString(home.resolve("trusted-by-n1.pem"), bothCas));
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll(node ->
          nodes
              .unprotected(node)
              .tls(files.get(node).certificate(), files.get(node).key(), trusted.get(node))
              .database(nodes.id()));
      join(Ledger.put(nodes.database(1), "key", "before"));

      Files.move(Files.copy(ca.file(), home.resolve("next.pem")), trusted.get(0), ATOMIC_MOVE);

      nodes.awaitProblem(0, "No leader is known.");
      nodes.awaitProblem(1, "No leader is known.");

      ca.issueForServer("n1"); // Overwrites the files from the other CA.

      nodes.get(1).awaitReady(TIMEOUT);
      join(Ledger.put(nodes.database(1), "key", "after"));
    }
  }
}
