// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Vault Agent and Terraform, with settings that the guides do not show. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class VaultToolsTest {
  /** It leaves the interval for secrets without a lease at its default, which is five minutes. */
  private static final String AGENT_CONFIG =
      """
      auto_auth {
        method "token_file" { config = { token_file_path = "token" } }
      }
      template {
        contents = <<END
      {{ with secret "auth/token/lookup-self" }}{{ .Data.display_name }}{{ end -}}
      {{ with secret "agent-kv1/db" }} has {{ .Data.password }}{{ end }}
      END
        destination = "rendered"
      }
      """;

  private static final String TERRAFORM_CONFIG =
      """
      terraform {
        required_providers {
          vault = { source = "hashicorp/vault" }
        }
      }
      resource "vault_mount" "kv" {
        path    = "tools-kv"
        type    = "kv-v2"
        options = { version = "2", type = "kv-v2" }
      }
      resource "vault_kv_secret_v2" "db" {
        mount     = vault_mount.kv.path
        name      = "db"
        cas       = 1
        data_json = jsonencode({ password = "s3cret" })
      }
      resource "vault_auth_backend" "kubernetes" {
        type = "kubernetes"
        path = "tools-kubernetes"
      }
      resource "vault_kubernetes_auth_backend_config" "eks" {
        backend                = vault_auth_backend.kubernetes.path
        kubernetes_host        = "https://kubernetes.example.com:6443"
        issuer                 = "https://oidc.eks.eu-central-1.amazonaws.com/id/0123456789ABCDEF0123456789ABCDEF"
        disable_iss_validation = true
        disable_local_ca_jwt   = true
      }
      resource "vault_identity_group" "team" {
        name     = "tools-team"
        type     = "external"
        policies = ["tools-unknown"]
      }
      data "vault_identity_group" "team" {
        group_name = vault_identity_group.team.name
      }
      output "policy" {
        value = one(data.vault_identity_group.team.policies)
      }
      """;

  private final Path home;
  private final Shell shell;

  VaultToolsTest(Servers servers, @TempDir Path home) {
    this.home = home;
    this.shell = servers.pawl().shell(home);
  }

  /**
   * The agent reads again shortly before a lease ends, and discards a response that arrives in the
   * same second as the previous one. A lease of one second would allow that.
   */
  @Test
  void vault_agent_picks_up_a_changed_secret_in_kv_version_1() throws IOException {
    Files.writeString(home.resolve("agent.hcl"), AGENT_CONFIG);
    shell.run(
        """
        set -e
        vault secrets enable -path=agent-kv1 -version=1 kv
        vault kv put agent-kv1/db password=first ttl=2s
        echo 'path "agent-kv1/db" { capabilities = ["read"] }' | vault policy write agent-kv1 -
        vault token create -policy=agent-kv1 -display-name=agent -field=token > token
        touch rendered
        """);

    try (Shell.Job agent = shell.start("env -u VAULT_TOKEN vault agent -config=agent.hcl")) {
      Deadline.await(
          agent::output, () -> shell.run("cat rendered").contains("token-agent has first"));
      shell.run("vault kv put agent-kv1/db password=second");
      Deadline.await(
          agent::output, () -> shell.run("cat rendered").contains("token-agent has second"));
    }
  }

  @Test
  void terraform_applies_settings_without_an_effect_and_then_finds_no_changes() throws IOException {
    Files.writeString(home.resolve("main.tf"), TERRAFORM_CONFIG);

    assertThat(
            shell.run(
                "terraform init && terraform apply -auto-approve && terraform plan -detailed-exitcode"))
        .containsSubsequence("Apply complete!", "policy = \"tools-unknown\"", "No changes.");
  }
}
