// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.KekContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs the KEK contract against a real Vault, with the key, the policy and the token from the
/// guide.
///
/// The other tests make Vault refuse requests in each of its ways. Every refusal must count as an
/// outage, because a member that takes one for a wrong KEK exits or rebuilds its store.
@Tag("external")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class VaultKekTest implements KekContract {
  private static final KeyBinding BINDING =
      new KeyBinding(new ClusterId(1, 2), new DekId(1), Purpose.STORAGE);
  private static final String ROOT_TOKEN = "root-token";

  private final Vault vault;

  VaultKekTest(@TempDir Path directory) throws IOException {
    vault = new Vault(directory.resolve("vault"));
  }

  @BeforeAll
  void createKeys() throws IOException {
    vault.followGuide();
    vault.run("vault write -f transit/keys/another");
    vault.issueToken(ROOT_TOKEN, "-policy=root");
  }

  @AfterAll
  void stop() {
    vault.close();
  }

  @Override
  public Kek open() {
    return open(vault.locator("pawl", Vault.GUIDE_TOKEN));
  }

  @Override
  public Kek openAnother() {
    return open(vault.locator("another", ROOT_TOKEN));
  }

  @Test
  void a_rotation_keeps_the_id_and_a_disabled_version_is_an_outage() {
    vault.run("vault write -f transit/keys/rotated");
    String locator = vault.locator("rotated", ROOT_TOKEN);
    try (Kek before = open(locator)) {
      WrappedDek wrapped = wrap(before);

      vault.run("vault write -f transit/keys/rotated/rotate");
      try (Kek after = open(locator)) {
        assertThat(after.id()).isEqualTo(before.id());
        assertThat(after.canUnwrap(BINDING, wrapped)).isTrue();
        assertThat(before.canUnwrap(BINDING, wrap(after))).isTrue();

        vault.run("vault write transit/keys/rotated/config min_decryption_version=2");
        assertUnavailable(after, wrapped, "too old");
      }
    }
  }

  @Test
  void a_short_lived_token_is_renewed() throws IOException {
    vault.issueToken("renewed", "-policy=pawl-kek -period=1h");
    try (Kek kek = open(vault.locator("pawl", "renewed"))) {
      WrappedDek wrapped = wrap(kek);
      vault.issueToken("renewed", "-policy=pawl-kek -period=6s");

      // Once this token has expired, the other one must have been renewed more than once.
      String witness = vault.issueToken("witness", "-policy=pawl-kek -ttl=13s");
      vault.run("while vault token lookup %s; do sleep 1; done".formatted(witness));

      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
    }
  }

  @Test
  void a_revoked_token_is_an_outage_until_it_is_replaced() throws IOException {
    String token = vault.issueToken("revoked", "-policy=pawl-kek");
    try (Kek kek = open(vault.locator("pawl", "revoked"))) {
      WrappedDek wrapped = wrap(kek);

      vault.run("vault token revoke " + token);
      assertThatThrownBy(() -> kek.unwrap(BINDING, wrapped))
          .hasMessageContainingAll("KEK_UNAVAILABLE", "HTTP 403")
          .hasMessageNotContaining(token);

      vault.issueToken("revoked", "-policy=pawl-kek -type=batch");
      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
    }
  }

  @Test
  void a_rate_limit_is_an_outage() {
    vault.run("vault secrets enable -path=limited transit; vault write -f limited/keys/pawl");
    try (Kek kek = open(vault.locator("pawl", ROOT_TOKEN).replace("/transit/", "/limited/"))) {
      WrappedDek wrapped = wrap(kek);

      vault.run("vault write sys/quotas/rate-limit/pawl path=limited/ rate=1 interval=1h");
      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
      assertUnavailable(kek, wrapped, "HTTP 429");

      vault.run("vault delete sys/quotas/rate-limit/pawl");
      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
    }
  }

  @Test
  void a_dead_or_sealed_vault_is_an_outage() {
    try (Kek kek = open()) {
      WrappedDek wrapped = wrap(kek);

      vault.kill();
      try {
        assertUnavailable(kek, wrapped, "is unreachable");
      } finally {
        vault.restart();
      }
      try {
        assertUnavailable(kek, wrapped, "Vault is sealed");
      } finally {
        vault.unseal();
      }

      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
    }
  }

  @Test
  void a_certificate_from_another_ca_is_refused(@TempDir Path directory) {
    String locator =
        vault
            .locator("pawl", Vault.GUIDE_TOKEN)
            .replaceFirst("ca-file=.*", "ca-file=" + new TestCa(directory, "other").file());

    try (Kek kek = open(locator)) {
      assertThatThrownBy(() -> wrap(kek))
          .hasMessageContainingAll("KEK_UNAVAILABLE", "SSLHandshakeException");
    }
  }

  @Test
  void a_misspelled_key_is_refused_with_the_reason() {
    try (Kek kek = open(vault.locator("misspelled", Vault.GUIDE_TOKEN))) {
      assertThatThrownBy(() -> wrap(kek))
          .hasMessageContainingAll("KEK_UNAVAILABLE", "permission denied");
    }
  }

  /// These tests do not measure speed, so they allow each request the usual deadline.
  private static Kek open(String locator) {
    return ((KekLocation.InService) KekLocation.parse(locator)).open(Deadline.TIMEOUT);
  }

  private static WrappedDek wrap(Kek kek) {
    try (SecretBytes dek = SecretBytes.filledBy(bytes -> {})) {
      return kek.wrap(BINDING, dek);
    }
  }

  private static void assertUnavailable(Kek kek, WrappedDek wrapped, String reason) {
    assertThatThrownBy(() -> kek.unwrap(BINDING, wrapped))
        .hasMessageContainingAll("KEK_UNAVAILABLE", reason);
  }
}
