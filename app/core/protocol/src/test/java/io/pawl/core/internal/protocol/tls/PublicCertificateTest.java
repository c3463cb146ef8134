// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import static io.pawl.core.internal.protocol.tls.MemberCredentialsTest.await;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.registry.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class PublicCertificateTest {
  private final TestCa members;
  private final TestCa clients;
  private final TestCa corporate;

  PublicCertificateTest(@TempDir Path directory) {
    members = new TestCa(directory, "members");
    clients = new TestCa(directory, "clients");
    corporate = new TestCa(directory, "corporate");
  }

  @Test
  void it_needs_no_common_name() {
    assertThat(load(corporate.issue("O=Example", TestCa.keys("EC", 256), TestCa.YEAR)).warning())
        .isEmpty();
  }

  @Test
  void the_earlier_expiry_is_reported() {
    MemberCredentials sooner = load(corporate.issue("a", Duration.ofDays(1)));
    MemberCredentials later = load(corporate.issue("b", Duration.ofDays(999)));

    assertThat(sooner.expiry()).isBefore(Instant.now().plus(Duration.ofDays(2)));
    assertThat(later.expiry()).isEqualTo(later.members().expiry());
  }

  @Test
  void an_expired_one_is_only_a_warning_until_it_is_renewed() {
    MemberCredentials tls = load(corporate.issue("www", Duration.ofDays(-1)));
    assertThat(tls.warning().orElseThrow()).contains("public certificate expired at");
    assertThat(tls.members().problemAt(Instant.now())).isEmpty();

    corporate.issue("www");

    await(() -> tls.warning().isEmpty());
  }

  @Test
  void a_rejected_renewal_does_not_block_replacing_the_ca_of_clients() throws IOException {
    MemberCredentials tls = load(corporate.issue("www"));
    Credentials port = tls.publicPort().orElseThrow();
    TlsIdentity before = port.current();

    corporate.issue("www", Duration.ofDays(-1));
    Path next = clients.intermediate("next", TestCa.YEAR).file();
    Files.copy(next, clients.file(), REPLACE_EXISTING);

    await(() -> tls.warning().isPresent());
    await(
        () ->
            port.current().equals(before.trusting(TrustedCas.of(TlsIdentity.certificates(next)))));
  }

  @Test
  void its_ca_cannot_become_a_ca_of_clients_or_members() throws IOException {
    for (TestCa trusted : List.of(clients, members)) {
      assertThatThrownBy(() -> load(trusted.issue("www")))
          .hasMessageContaining("also trusted for clients or members");
      assertThatThrownBy(() -> load(trusted.issue("old", Duration.ofDays(-1))))
          .hasMessageContaining("also trusted for clients or members");
    }
    MemberCredentials tls = load(corporate.issue("www"));

    Files.writeString(clients.file(), Files.readString(corporate.file()), APPEND);

    await(() -> tls.warning().isPresent());
    assertThat(tls.clients().current().authorities()).hasSize(1);
  }

  @Test
  void a_renewal_without_its_chain_cannot_hide_the_root() throws IOException {
    TestCa issuer = corporate.intermediate("issuer", TestCa.YEAR);
    TlsFiles complete = issuer.issue("www");
    Files.writeString(complete.certificate(), Files.readString(issuer.file()), APPEND);
    MemberCredentials tls = load(complete);
    Credentials port = tls.publicPort().orElseThrow();
    corporate.intermediate("sibling", TestCa.YEAR).issue("www");
    await(() -> port.current().chain().size() == 1);

    Files.writeString(clients.file(), Files.readString(corporate.file()), APPEND);

    await(() -> tls.warning().isPresent() || port.current().authorities().size() > 1);
    assertThat(port.current().authorities()).hasSize(1);
  }

  private MemberCredentials load(TlsFiles publicFiles) {
    return new MemberCredentials(
        members.issueForHost("n1").withAuthorities(clients.file()),
        members.file(),
        new NodeName("n1"),
        List.of("n1"),
        Optional.of(publicFiles));
  }
}
