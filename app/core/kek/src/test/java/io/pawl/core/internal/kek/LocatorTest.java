// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the values of `--kek`.
final class LocatorTest {

  @Test
  void anything_but_a_uri_is_a_file() {
    assertThat(KekLocation.parse("etc/a?b=c"))
        .isEqualTo(new KekLocation.InFile(Path.of("etc/a?b=c")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "q83vEjRWeJq83vEjRWeJq83vEjRWeJq83vEjRWeJq80=",
        "q83vEjRWeJq83vEjRWeJq83vEjRWeJq83vEjRWeJq80=\n",
        "/83vEjRWeJq83vEj//eJq83vEjRW+Jq83vEjRWeJq80=",
        "q83vEjRWeJq83vEj_WeJq83vEjRW-Jq83vEjRWeJq80",
        "base64:q83vEjRWeJq83vEjRWeJq83vEjRWeJq83vEjRWeJq80=",
        "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff",
        "0x00112233445566778899AABBCCDDEEFF00112233445566778899AABBCCDDEEFF",
      })
  void a_key_in_place_of_a_path_is_rejected_without_being_quoted(String key) {
    Throwable thrown = catchThrowable(() -> KekLocation.parse(key).open().close());

    assertThat(Throwables.getStackTraceAsString(thrown)).doesNotContain(key.substring(20, 40));
    assertThat(thrown)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Pass the path");
  }

  @Test
  void a_path_of_the_same_length_as_a_key_is_still_a_file() {
    String path = "/var/lib/application/secrets/production/kek";

    assertThat(KekLocation.parse(path)).isEqualTo(new KekLocation.InFile(Path.of(path)));
  }

  @Test
  void a_pkcs11_uri_is_percent_decoded() {
    assertThat(
            KekLocation.parse("pkcs11:slot-id=7;object=a%20b+c?module-path=/l.so&pin-source=pin"))
        .hasToString("a b+c in slot 7 of /l.so");
  }

  @Test
  void a_url_names_a_transit_key() {
    assertThat(
            KekLocation.parse("https://vault/v1/team/transit/keys/pawl?token-file=t&ca-file=/ca"))
        .isEqualTo(
            new KekLocation.InService(
                "https://vault/v1/team/transit/keys/pawl",
                Path.of("t"),
                Optional.of(Path.of("/ca"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "127.0.0.1:8200", "[::1]:8200"})
  void plain_http_is_allowed_on_loopback(String host) {
    assertThat(KekLocation.parse("http://" + host + "/v1/transit/keys/k?token-file=t"))
        .isInstanceOf(KekLocation.InService.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://vault:8200/v1/transit/keys/k?token-file=t",
        "http://127.0.0.1.example.com/v1/transit/keys/k?token-file=t",
        "http://localhost:s3cret@vault/v1/transit/keys/k?token-file=t",
        "https://vault/v1/transit/keys/k",
        "https://vault/v1/transit/keys/k?ca-file=ca",
        "https://vault/v1/transit/keys/k?token=s3cret",
        "https://vault/v1/transit/keys/k?token-file=t&token-file=u",
        "https://vault/v1/transit/encrypt/k?token-file=t",
        "pkcs11:slot-id=0;object=k?module-path=/l.so&pin-value=s3cret",
        "arn:aws:kms:eu-west-1:111122223333:alias/pawl",
        "arn:aws:kms:eu-west-1:111122223333:key/1?secret-key=s3cret",
        "arn:aws:kms:eu-west-1:111122223333:key/1?endpoint=kms",
        "arn:aws:kms:eu-west-1:111122223333:key/1?endpoint=https://a:s3cret@kms",
        "pkcs11:slot-id=first;object=k?module-path=/l.so&pin-source=pin",
        "pkcs11:object=k;slot-id=0,pin-value=s3cret?module-path=/l.so",
        "https://user:s3cret vault/v1/transit/keys/k?token-file=t",
        "arn:aws:kms:eu-west-1:111122223333:key/1?endpoint=https://kms secret-key=s3cret",
        "pkcs11:object=k?module-path=/l.so&pin-source=pin",
      })
  void an_unsafe_or_incomplete_uri_is_rejected_without_quoting_a_secret(String uri) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KekLocation.parse(uri))
        .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("s3cret"));
  }

  @Test
  void a_malformed_escape_is_rejected_without_being_quoted() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KekLocation.parse("https://vault/v1/transit/keys/k?token-file=%zz"))
        .withMessage("The KEK's URI has a malformed escape. Write a percent sign as %25.")
        .withNoCause();
  }

  @Test
  void a_kek_in_aws_kms_names_the_missing_dependency() {
    KekLocation location = KekLocation.parse("arn:aws:kms:eu-west-1:111122223333:key/1");

    assertThatIllegalStateException()
        .isThrownBy(location::open)
        .withMessageContaining("io.pawl:pawl-kek-aws");
  }
}
