// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a real Vault, and checks the result with the {@code vault} CLI. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class VaultImportTest {
  private final Servers servers;
  private final Shell vault;
  private final Shell pawl;
  private Servers.Server source;

  VaultImportTest(Servers servers, @TempDir Path home) {
    this.servers = servers;
    this.source = servers.vault();
    this.vault = servers.vault().shell(home);
    this.pawl = servers.pawl().shell(home);
  }

  /**
   * Returns the output with single spaces, after checking the exit code and that nothing leaked.
   */
  @CanIgnoreReturnValue
  private String importWith(String options, int exitCode) {
    String output =
        pawl.run(
            "VAULT_ADDR=%s VAULT_CACERT=%s VAULT_TOKEN=%s pawl import vault %s; echo exit $?"
                .formatted(source.url(), source.ca(), source.token(), options));
    assertThat(output)
        .endsWith("exit " + exitCode + "\n")
        .doesNotContain("s3cret", source.token(), servers.pawl().token());
    return output.replaceAll(" +", " ");
  }

  private void enableVersion2(String mount) {
    // Vault refuses requests until it has finished setting up the mount.
    vault.run(
        "vault secrets enable -path=%1$s kv-v2 && until vault read %1$s/config; do :; done"
            .formatted(mount));
  }

  private void assertSameOnBoth(String script) {
    assertThat(pawl.run("set -e\n" + script)).isEqualTo(vault.run("set -e\n" + script));
  }

  @Test
  void versions_keep_their_numbers_and_a_rerun_adds_only_what_is_new() {
    enableVersion2("team");
    vault.run(
        """
        set -e
        vault write team/config max_versions=4
        for i in 1 2 3 4 5 6; do vault kv put team/app/db password=s3cret-$i; done
        vault kv destroy -versions=4 team/app/db
        vault kv delete -versions=5 team/app/db
        vault kv metadata put -cas-required -custom-metadata=owner=billing team/app/db
        vault kv metadata put -max-versions=2 team/reserved
        echo '{"n": 1.50, "list": [null, {"é": true}]}' | vault kv put 'team/odd/a b?#%ü' -
        """);

    assertThat(importWith("--mount team --no-policies --dry-run", 0))
        .contains("missing team/\n", "missing team/app/db\n");
    assertThat(pawl.run("vault secrets list")).doesNotContain("team/");

    assertThat(importWith("--mount team --no-policies", 0))
        .contains("copied team/app/db\n", "skipped team/app/db Versions [5] are deleted in Vault")
        .contains("Comparison: 5 identical, 1 skipped.");

    vault.run("vault kv put -cas=6 team/app/db password=s3cret-7");
    assertThat(importWith("--mount team --no-policies", 0))
        .containsOnlyOnce("copied")
        .contains("copied team/app/db\n");
    assertSameOnBoth(
        """
        vault read team/config
        vault kv get -field=password -version=6 team/app/db
        vault kv get -field=password -version=7 team/app/db
        vault kv get -field=data -format=json 'team/odd/a b?#%ü'
        for name in app/db reserved; do
          vault kv metadata get team/$name | grep -E '^(c[au]|max|oldest)' | tr -s ' '
        done
        """);
    assertThat(pawl.run("vault kv get -version=5 team/app/db")).containsPattern("destroyed +true");
  }

  @Test
  void an_interrupted_import_resumes_and_differences_need_overwrite() {
    enableVersion2("both");
    vault.run(
        """
        set -e
        for name in interrupted changed changed; do vault kv put both/$name a=s3cret-vault; done
        vault kv destroy -versions=1 both/interrupted
        vault kv put both/interrupted a=s3cret-2
        """);
    pawl.run(
        """
        set -e
        vault secrets enable -path=both kv-v2
        echo '{"data": {}}' | vault write both/data/interrupted -
        vault kv put both/changed a=s3cret-pawl
        vault kv put both/own a=s3cret-own
        """);

    assertThat(importWith("--mount both --no-policies", 11))
        .contains("copied both/interrupted\n", "different both/changed ", "extra both/own ");
    assertThat(pawl.run("vault kv get -field=a both/changed")).isEqualTo("s3cret-pawl");
    assertThat(pawl.run("vault kv get -version=1 both/interrupted"))
        .containsPattern("destroyed +true");

    assertThat(importWith("--mount both --no-policies --overwrite", 11))
        .contains("copied both/changed\n", "Comparison: 4 identical, 1 extra.");
    assertSameOnBoth("vault kv get -field=a -version=1 both/changed");
    assertThat(pawl.run("vault kv get -field=a both/own")).isEqualTo("s3cret-own");
  }

  @Test
  void version_1_is_copied_and_a_policy_is_copied_whole_or_not_at_all() {
    vault.run(
        """
        set -e
        vault secrets enable -path=legacy -default-lease-ttl=1h kv
        vault kv put legacy/app/db password=s3cret
        vault auth enable -path=legacy-ci approle && vault write -f auth/legacy-ci/role/web
        vault write identity/group name=legacy-team
        echo 'path "legacy/*" { capabilities = ["read"] } # verbatim' > policy.hcl
        for name in reader edited principal:billing; do vault policy write $name policy.hcl; done
        echo 'path "legacy/*" { capabilities = ["update"], denied_parameters = { a = [] } }' |
          vault policy write restricted -
        """);
    pawl.run(
        "echo 'path \"legacy/*\" { capabilities = [\"deny\"] }' | vault policy write edited -");

    assertThat(importWith("--mount legacy", 11))
        .contains(
            "skipped legacy/ Its tuning is not copied: [default_lease_ttl].",
            "copied sys/policies/acl/reader\n",
            "different sys/policies/acl/edited ",
            "failed sys/policies/acl/restricted Pawl does not support denied_parameters",
            "skipped sys/policies/acl/default ",
            "skipped sys/policies/acl/principal:billing ",
            "skipped sys/policies/acl/root ");
    assertThat(pawl.run("vault policy list")).doesNotContain("restricted", "principal:billing");
    assertThat(pawl.run("vault policy read edited")).contains("deny");

    pawl.run("echo '# Rewritten' | vault policy write restricted -");
    assertThat(importWith("--mount legacy --overwrite", 0))
        .containsPattern("skipped sys/policies/acl/restricted .* keeps its own")
        .contains(
            "skipped auth/legacy-ci/ A login method of type approle",
            "skipped auth/legacy-ci/role/web Roles are not copied",
            "skipped identity/group/name/legacy-team ",
            "skipped secret/ It is another KV mount")
        .doesNotContain("skipped sys/ ", "skipped cubbyhole/", "agent-registry");
    assertThat(pawl.run("vault policy read restricted")).contains("Rewritten");
    assertSameOnBoth(
        "vault kv get legacy/app/db; vault policy read reader; vault policy read edited");
  }

  @Test
  void what_the_vault_token_cannot_read_is_reported_and_the_rest_is_copied() {
    enableVersion2("partial");
    String token =
        vault.run(
            """
            set -e
            for name in closed open; do vault kv put partial/$name a=s3cret; done > /dev/null
            vault policy write partial - > /dev/null <<'END'
            path "sys/mounts" { capabilities = ["read"] }
            path "partial/*" { capabilities = ["read", "list"] }
            path "partial/data/closed" { capabilities = ["deny"] }
            END
            vault token create -policy=partial -field=token
            """);
    source = new Servers.Server(source.url(), source.ca(), token);

    assertThat(importWith("--mount partial --no-policies", 11))
        .contains("copied partial/open\n")
        .containsOnlyOnce("failed partial/closed")
        .containsPattern("failed partial/closed .* HTTP 403");
    assertThat(pawl.run("vault kv list partial")).doesNotContain("closed");
  }

  @Test
  void a_transit_mount_is_neither_a_source_nor_a_target() {
    vault.run("vault secrets enable -path=source transit && vault secrets enable -path=target kv");
    pawl.run("vault secrets enable -path=target transit");

    assertThat(importWith("--mount source --no-policies", 11))
        .contains("failed source/ Vault has no KV engine at this path.");
    assertThat(importWith("--mount target --no-policies --overwrite", 11))
        .contains("failed target/ In Pawl, it is not KV version 1.");
  }

  @Test
  void a_vault_with_an_untrusted_certificate_stops_the_import() {
    source = new Servers.Server(source.url(), servers.pawl().ca(), source.token());

    assertThat(importWith("", 15)).contains("IMPORT_INTERRUPTED", "not signed by a trusted CA");
  }
}
