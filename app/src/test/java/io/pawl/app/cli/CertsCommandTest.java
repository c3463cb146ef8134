// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.app.api.tls.MemberCredentials;
import io.pawl.app.api.tls.TlsFiles;
import io.pawl.domain.writer.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CertsCommandTest {
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  @TempDir private Path home;

  @Test
  void only_members_get_hosts_and_existing_files_are_kept()
      throws IOException, GeneralSecurityException {
    succeed(
        "certs",
        home,
        "--members=n1=n1.example.com",
        "--hosts=pawl.example.com,10.0.0.1",
        "--operator=admin",
        "--writer=billing");

    assertWorksFor("n1.example.com", "pawl.example.com", "10.0.0.1", "localhost", "127.0.0.1");
    assertKeyUsageAndPermissions(home);
    assertThat(run("certs", home, "--members=n1").out())
        .contains("existing")
        .doesNotContain("created");
  }

  @Test
  void a_renewal_keeps_the_names_and_replaces_the_key()
      throws IOException, GeneralSecurityException {
    succeed(
        "certs",
        home,
        "--members=n1=[::1]:7000",
        "--hosts=*.example.com",
        "--operator=admin",
        "--days=1");
    X509Certificate member = certificate(home, "n1");
    X509Certificate client = certificate(home, "admin");

    succeed("certs", "renew", home, "n1", "admin", "--days=2");

    for (X509Certificate old : List.of(member, client)) {
      X509Certificate renewed = certificate(home, old.equals(member) ? "n1" : "admin");
      assertThat(renewed.getSubjectX500Principal()).isEqualTo(old.getSubjectX500Principal());
      assertThat(renewed.getIssuerX500Principal()).isEqualTo(old.getIssuerX500Principal());
      assertThat(Objects.toString(renewed.getSubjectAlternativeNames()))
          .isEqualTo(Objects.toString(old.getSubjectAlternativeNames()));
      assertThat(renewed.getExtendedKeyUsage()).isEqualTo(old.getExtendedKeyUsage());
      assertThat(renewed.getPublicKey()).isNotEqualTo(old.getPublicKey());
      assertThat(
              Duration.between(old.getNotAfter().toInstant(), renewed.getNotAfter().toInstant())
                  .toDays())
          .isOne();
    }
    assertWorksFor("::1", "pawl.example.com");
  }

  @Test
  void an_existing_certificate_without_a_requested_host_is_an_error() {
    succeed("certs", home, "--members=n1=::1");
    succeed("certs", home, "--members=n1=[::1]:7000");

    assertThat(run("certs", home, "--members=n1=10.0.0.2").err())
        .contains("n1.pem is not valid for 10.0.0.2");
  }

  @Test
  void certificates_neither_outlive_their_ca_nor_suffer_from_its_renewal()
      throws IOException, GeneralSecurityException {
    succeed("certs", home, "--members=n1", "--days=9999");
    X509Certificate ca = certificate(home, "members-ca");
    assertThat(certificate(home, "n1").getNotAfter()).isEqualTo(ca.getNotAfter());

    succeed("certs", "renew", home, "members-ca");

    assertThat(certificate(home, "members-ca")).isNotEqualTo(ca);
    assertWorksFor("localhost");
  }

  @Test
  void a_renewal_that_cannot_succeed_changes_nothing(@TempDir Path other) throws IOException {
    succeed("certs", home, "--members=n1");
    succeed("certs", other, "--members=n2");
    Files.copy(other.resolve("n2.pem"), home.resolve("n2.pem"));
    String key = Files.readString(home.resolve("n1.key"));

    assertThat(run("certs", "renew", home, "n1", "n3").err()).contains("has no n3.pem");
    assertThat(run("certs", "renew", home, "n2").err()).contains("n2.pem cannot be verified");
    Files.copy(other.resolve("members-ca.p12"), home.resolve("members-ca.p12"), REPLACE_EXISTING);
    assertThat(run("certs", "renew", home, "n1").err()).contains("CERTIFICATE_UNUSABLE");

    assertThat(home.resolve("n1.key")).hasContent(key);
    assertThat(home.resolve("n2.key")).doesNotExist();
  }

  private void assertWorksFor(String... hosts) {
    TlsFiles files =
        new TlsFiles(
            home.resolve("n1.pem"), home.resolve("n1.key"), List.of(home.resolve("ca.pem")));
    Path ca = home.resolve("members-ca.pem");
    assertThat(new MemberCredentials(files, ca, new NodeName("n1"), List.of(hosts)).warning())
        .isEmpty();
  }

  private static void succeed(Object... arguments) {
    Output output = run(arguments);
    assertThat(output.code()).as(output.err()).isZero();
  }

  private static Output run(Object... arguments) {
    return Output.of(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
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
        "--members=n1=host:port",
        "--members=n1=my_host:7000",
        "--members=n1 --hosts=https://pawl",
        "--members=n1 --days=0",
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
