// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.app.harness.TestHttpClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates certificates and starts a cluster with the commands that {@code pawl certs} prints. */
final class CertsCommandTest {
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  @TempDir private Path home;

  @Tag("faults")
  @Test
  void the_printed_commands_start_a_working_cluster()
      throws IOException, GeneralSecurityException, InterruptedException {
    Path directory = home.resolve("my certs");
    Output output =
        Output.of(
            "certs",
            directory.toString(),
            "--members=n1=127.0.0.1:" + TestHttpClient.freePort(),
            "--hosts=pawl.example.com,10.0.0.1",
            "--operator=admin",
            "--writer=billing");
    assertThat(output.err()).isEmpty();
    String commands = output.out().substring(output.out().indexOf("\n\n"));

    String script =
        """
        trap 'kill $(jobs -p)' EXIT
        %s
        export PAWL_TLS_CERT='my certs/billing.pem' PAWL_TLS_KEY='my certs/billing.key'
        echo s3cret | pawl put billing/x && pawl get billing/x
        """
            .formatted(commands);

    assertThat(new Shell(home).run(script)).contains("\ns3cret\n");
    assertKeyUsageAndPermissions(directory);
    assertThat(Output.of("certs", directory.toString(), "--members=n1").out())
        .contains("existing")
        .doesNotContain("created");
  }

  @Test
  void a_private_key_without_a_certificate_is_not_overwritten() throws IOException {
    Path key = Files.writeString(home.resolve("ca.p12"), "existing key");

    Output output = Output.of("certs", home.toString(), "--members=n1");

    assertThat(output.err()).contains("ca.p12 exists");
    assertThat(key).hasContent("existing key");
  }

  private static void assertKeyUsageAndPermissions(Path directory)
      throws IOException, GeneralSecurityException {
    assertThat(certificate(directory, "n1").getExtendedKeyUsage())
        .containsExactly(SERVER_AUTH, CLIENT_AUTH);
    assertThat(certificate(directory, "n1").getSubjectAlternativeNames())
        .<Object>extracting(name -> name.get(1))
        .contains("localhost", "127.0.0.1", "pawl.example.com", "10.0.0.1");
    for (String client : List.of("admin", "billing")) {
      X509Certificate certificate = certificate(directory, client);
      assertThat(certificate.getExtendedKeyUsage()).containsExactly(CLIENT_AUTH);
      assertThat(certificate.getSubjectAlternativeNames()).isNull();
    }
    for (String secret : List.of("ca.p12", "n1.key", "admin.key", "billing.key")) {
      assertThat(Files.getPosixFilePermissions(directory.resolve(secret)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  private static X509Certificate certificate(Path directory, String name)
      throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(directory.resolve(name + ".pem"))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--operator=admin",
        "--members=n1 --operator=n1",
        "--members=n1 --writer=ca",
        "--members=n1 --writer=../w",
        "--members=n1,n1",
        "--members=n1=host",
      })
  void invalid_arguments_are_rejected_before_any_file_is_written(String options) {
    String[] command =
        Iterables.toArray(
            Iterables.concat(List.of("certs", home + "/certs"), List.of(options.split(" ", -1))),
            String.class);

    Output output = Output.of(command);

    assertThat(output.code()).isEqualTo(2);
    assertThat(output.err()).hasLineCount(1).endsWith("See pawl certs --help.\n");
    assertThat(home.resolve("certs")).doesNotExist();
  }
}
