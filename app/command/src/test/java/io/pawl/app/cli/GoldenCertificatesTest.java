// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import io.pawl.core.DataKey;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The certificates that Pawl 6.0 issued keep working. **Never record them again.**
///
/// The classes `CertificateDirectory` and `CertificateAuthority` of commit `542b13454` wrote the
/// files, as they do for `--members n1 --application-operator alice`. Only their constants for the
/// validity were changed, so that the certificates are valid from 2017 to 2126.
final class GoldenCertificatesTest {
  private static final Path GOLDEN = Path.of("src/test/golden/certificates/6.0");

  @TempDir Path certs;

  /// Git does not keep the permissions that a private key needs.
  @BeforeEach
  void copyCertificates() throws IOException {
    for (Path file : MoreFiles.listFiles(GOLDEN)) {
      Path copy = Files.copy(file, certs.resolve(GOLDEN.relativize(file)));
      Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void a_node_accepts_the_operator(@TempDir Path home) {
    String http = "127.0.0.1:" + PortRange.OF_THIS_JVM.next();
    NodeBuilder builder =
        Node.builder()
            .name("n1")
            .data(home.resolve("data"))
            .store("mvstore")
            .kek(KekSource.generate(home.resolve("kek")))
            .listen("127.0.0.1:" + PortRange.OF_THIS_JVM.next(), http)
            .peers(http)
            .tls(certs.resolve("n1.pem"), certs.resolve("n1.key"), certs.resolve("members-ca.pem"));
    try (Node node = builder.database(builder.create()).start()) {
      node.awaitReady(Deadline.TIMEOUT);
      long old = node.database().keys().active(DataKey.Purpose.RAFT);

      Output rotation =
          Output.of(
              "rotate",
              "--purpose=raft",
              Output.UNTIL_DEADLINE,
              "--addr=https://" + http,
              "--tls-ca=" + certs.resolve("members-ca.pem"),
              "--tls-cert=" + certs.resolve("alice.pem"),
              "--tls-key=" + certs.resolve("alice.key"));

      assertThat(rotation.code()).as("%s", rotation).isZero();
      assertThat(node.database().keys().active(DataKey.Purpose.RAFT)).isNotEqualTo(old);
    }
  }

  @Test
  @Tag("long")
  void the_renamed_option_keeps_the_certificate_as_an_operators() {
    Shell shell = new Shell(certs);

    assertThat(shell.run("pawl certs generate . --members n1 --operator alice"))
        .doesNotContain("created");
    assertThat(shell.run("! pawl certs generate . --members n1,alice"))
        .contains("was issued to an operator");
    assertThat(certs.resolve("alice.pem")).hasSameBinaryContentAs(GOLDEN.resolve("alice.pem"));
  }
}
