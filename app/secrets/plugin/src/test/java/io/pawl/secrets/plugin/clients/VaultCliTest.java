// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The {@code vault} CLI works with Pawl, and prints the same output as with a real Vault. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class VaultCliTest {
  private final Servers servers;
  private final Path home;
  private final Shell pawl;

  VaultCliTest(Servers servers, @TempDir Path home) {
    this.servers = servers;
    this.home = home;
    this.pawl = servers.pawl().shell(home);
  }

  /** Runs each line against both servers, and compares the output and the exit codes. */
  private void assertSameOutput(String commands) {
    String script =
        commands
            .lines()
            .map(line -> "cat <<'END'\n%s\nEND\n%s\necho \"exit $?\"\n".formatted(line, line))
            .collect(joining());

    assertThat(normalize(pawl.run(script)))
        .doesNotContain("exit 127")
        .isEqualTo(normalize(servers.vault().shell(home).run(script)));
  }

  /** Masks timestamps, addresses and request IDs. */
  private static String normalize(String output) {
    return output
        // Vault's metadata records who changed a secret. Pawl records that in the audit log.
        .replaceAll("(?m)^(created|deleted|last_updated)_by .*\n", "")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
        .replaceAll("https://127.0.0.1:\\d+", "ADDRESS")
        .replaceAll("\"request_id\": \"[^\"]+\"", "ID");
  }

  @Test
  void kv_version_2() {
    assertSameOutput(
        """
        vault kv put secret/app/db user=sa password=x
        vault kv get -field=password secret/app/db
        vault kv get -format=json secret/app/db
        vault kv put -cas=0 secret/app/db user=late
        vault kv put -cas=1 secret/app/db user=sa password=y
        vault kv patch secret/app/db password=z more=1
        vault kv get secret/app/db
        vault kv get -version=1 secret/app/db
        vault kv get -version=9 secret/app/db
        vault kv put secret/app/db/inner a=1
        vault kv put secret/app/db-2 a=1
        vault kv list secret | grep app
        vault kv list secret/none
        vault kv delete secret/app/db
        vault kv get secret/app/db
        vault kv list secret/app
        vault kv put -cas=0 secret/app/db a=1
        vault kv undelete -versions=3 secret/app/db
        vault kv get secret/app/db
        vault kv delete -versions=1 secret/app/db
        vault kv destroy -versions=2 secret/app/db
        vault kv metadata get secret/app/db
        vault kv undelete -versions=1,2 secret/app/db
        vault kv get -version=2 secret/app/db
        vault kv rollback -version=1 secret/app/db
        vault kv metadata put -max-versions=2 -custom-metadata=team=a secret/app/db
        vault kv get secret/app/db
        vault kv delete secret/none
        vault kv get secret/none
        vault kv patch secret/none a=1
        vault kv metadata get secret/none
        vault kv metadata delete secret/app/db
        vault kv get secret/app/db
        vault kv put secret/app/db new=1
        """);
  }

  @Test
  void mounts_and_kv_version_1() {
    assertSameOutput(
        """
        vault secrets enable -path=cli/v1 -description=Legacy kv
        vault secrets list | awk '$1 == "cli/v1/" { print $2, $4 }'
        vault kv put cli/v1/app/db password=x
        vault kv get cli/v1/app/db
        vault kv list cli/v1/app
        vault kv delete cli/v1/app/db
        vault kv get cli/v1/app/db
        vault secrets disable cli/v1
        """);
  }

  @Test
  void transit() {
    assertSameOutput(
        """
        vault secrets enable -path=cli/transit transit
        vault secrets list | awk '$1 == "cli/transit/" { print $2 }'
        vault write -f cli/transit/keys/app | grep -vE '^(keys|supports_derivation) '
        vault list cli/transit/keys
        old=$(vault write -field=ciphertext cli/transit/encrypt/app plaintext=$(echo s3cret | base64))
        vault write -f -field=latest_version cli/transit/keys/app/rotate
        new=$(vault write -field=ciphertext cli/transit/rewrap/app ciphertext=$old)
        vault write cli/transit/keys/app/config min_decryption_version=2 | grep -vE '^(keys|supports_derivation) '
        vault write cli/transit/decrypt/app ciphertext=$new
        vault write cli/transit/decrypt/app ciphertext=$old 2>&1 | grep -oE 'Code: 400|too old'
        vault read cli/transit/keys/none
        vault secrets disable cli/transit
        """);
  }

  @Test
  void policies_tokens_and_approle() {
    assertSameOutput(
        """
        echo 'path "secret/data/cli/*" { capabilities = ["create", "read"] }' | vault policy write cli -
        vault policy read cli
        vault auth enable -path=cli approle
        vault write auth/cli/role/app token_policies=cli token_ttl=1h
        vault list auth/cli/role
        role=$(vault read -field=role_id auth/cli/role/app/role-id)
        secret=$(vault write -f -field=secret_id auth/cli/role/app/secret-id)
        token=$(vault write -field=token auth/cli/login role_id=$role secret_id=$secret)
        VAULT_TOKEN=$token vault kv put secret/cli/a b=c
        VAULT_TOKEN=$token vault kv put secret/cli/a b=d 2>&1 | grep Code:
        VAULT_TOKEN=$token vault token capabilities secret/data/cli/a
        VAULT_TOKEN=$token vault token renew | grep -E 'duration|renewable|policies'
        vault token lookup $token | grep -E '^(policies|creation_ttl|orphan|path|type) ' | tr -s ' '
        vault token revoke $token
        VAULT_TOKEN=$token vault kv get secret/cli/a 2>&1 | grep -oE 'Code: 403|invalid token'
        vault token create -policy=cli -ttl=10m | grep -E 'duration|renewable|policies'
        vault auth disable cli
        vault policy delete cli
        """);
  }

  @Test
  void a_certificate_or_a_token_logs_in() {
    TlsFiles operator = servers.clientCa().issue("oscar");
    String script =
        """
        set -e; unset VAULT_TOKEN
        token=$(vault login -method=cert -client-cert=%s -client-key=%s -no-store -field=token)
        vault login $token
        vault status
        vault kv put secret/login/a b=c
        vault token revoke -self
        ! vault kv get secret/login/a
        """
            .formatted(operator.certificate(), operator.key());

    assertThat(pawl.run(script)).containsSubsequence("You are now authenticated", "Code: 403");
  }

  @Test
  void a_kv_secret_is_the_native_value_with_the_same_name() {
    pawl.run("vault kv put secret/same/a user=sa && printf text | pawl put secret/same/b");

    assertThat(pawl.run("pawl get secret/same/a")).isEqualTo("{\"user\":\"sa\"}");
    assertThat(pawl.run("vault kv get -field=value secret/same/b")).isEqualTo("text");
  }

  @Test
  void concurrent_patches_lose_no_update_and_respect_check_and_set() {
    pawl.run("vault kv put secret/many a=1");
    String patches =
        "for i in 1 2 3 4 5 6; do vault kv patch secret/many f$i=1 & done; wait;"
            + " vault kv get -format=json secret/many | grep -c '\"f.\"'";
    assertThat(pawl.run(patches)).endsWith("\n6\n");

    String conditions =
        "for i in 1 2 3 4 5 6; do vault kv patch -cas=7 secret/many g=$i & done; wait;"
            + " vault kv get -format=json secret/many | grep version";
    assertThat(pawl.run(conditions)).contains("\"version\": 8");
  }
}
