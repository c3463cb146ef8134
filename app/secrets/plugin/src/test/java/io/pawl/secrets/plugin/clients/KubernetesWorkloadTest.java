// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Workloads log in with service account tokens from a real Kubernetes API server. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class KubernetesWorkloadTest {
  private static final String AGENT_CONFIG =
      """
      auto_auth {
        method "kubernetes" {
          mount_path = "auth/kubernetes-prod"
          config     = { role = "web", token_path = "web.jwt" }
        }
        sink "file" { config = { path = "token" } }
      }
      template_config { static_secret_render_interval = "1s" }
      template {
        contents    = "{{ with secret \\"secret/web/db\\" }}{{ .Data.data.password }}{{ end }}"
        destination = "password"
      }
      """;

  private static final Pattern RENEWAL = Pattern.compile("renewed auth token");

  @TempDir static Path home;
  private static Shell shell;
  private static Kubernetes kubernetes;

  @BeforeAll
  static void start(Servers servers) throws IOException {
    shell = servers.pawl().shell(home);
    kubernetes = new Kubernetes(shell);
    kubernetes.createServiceAccount("reviewer");
    kubernetes.bind("system:auth-delegator", "User", "system:serviceaccount:default:reviewer");
    Files.writeString(home.resolve("reviewer.jwt"), kubernetes.token("reviewer", kubernetes.url()));
    shell.run(
        """
        set -e
        echo 'path "secret/data/web/*" { capabilities = ["read"] }' | vault policy write web -
        vault auth enable -path=kubernetes-prod kubernetes
        vault write auth/kubernetes-prod/config kubernetes_host=%s kubernetes_ca_cert=@%s \\
          token_reviewer_jwt=@reviewer.jwt
        vault write auth/kubernetes-prod/role/web bound_service_account_names='web*' \\
          bound_service_account_namespaces=default audience=pawl token_policies=web token_ttl=15s
        """
            .formatted(kubernetes.url(), kubernetes.ca()));
  }

  @AfterAll
  static void stop() {
    kubernetes.close();
  }

  private static void createWorkload(String name, String audience) throws IOException {
    kubernetes.createServiceAccount(name);
    Files.writeString(home.resolve(name + ".jwt"), kubernetes.token(name, audience));
  }

  private static String read(String file) {
    try {
      return Files.exists(home.resolve(file)) ? Files.readString(home.resolve(file)) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String login(String mount, String workload) {
    return shell.run(
        "vault write auth/%s/login role=web jwt=@%s.jwt || true".formatted(mount, workload));
  }

  @Test
  void vault_agent_logs_in_renews_and_logs_in_again_after_a_revocation() throws IOException {
    createWorkload("web", "pawl");
    Files.writeString(home.resolve("agent.hcl"), AGENT_CONFIG);
    shell.run("vault kv put secret/web/db password=first");

    try (Shell.Job agent = shell.start("env -u VAULT_TOKEN vault agent -config=agent.hcl")) {
      await(agent::output, () -> read("password").equals("first") && !read("token").isEmpty());
      String first = read("token");

      // The first renewal follows the login immediately. The second extends the token's life.
      await(agent::output, () -> RENEWAL.matcher(agent.output()).results().count() >= 2);
      assertThat(read("token")).isEqualTo(first);

      shell.run("vault token revoke $(cat token) && vault kv put secret/web/db password=second");
      await(agent::output, () -> read("password").equals("second") && !read("token").equals(first));
    }
  }

  @Test
  void token_review_refuses_other_accounts_other_audiences_and_deleted_accounts()
      throws IOException {
    createWorkload("web-canary", "pawl");
    createWorkload("mail", "pawl");
    createWorkload("web-other-audience", "other");
    createWorkload("web-deleted", "pawl");
    kubernetes.deleteServiceAccount("web-deleted");

    assertThat(login("kubernetes-prod", "web-canary"))
        .containsPattern("token_meta_service_account_name +web-canary");
    assertThat(login("kubernetes-prod", "mail"))
        .contains("Code: 403", "service account name not authorized");
    assertThat(login("kubernetes-prod", "web-other-audience")).contains("Code: 403");
    assertThat(login("kubernetes-prod", "web-deleted")).contains("Code: 403");
  }

  @Test
  void the_jwt_method_discovers_the_clusters_keys() throws IOException {
    createWorkload("batch", "pawl");
    kubernetes.bind("system:service-account-issuer-discovery", "Group", "system:unauthenticated");
    shell.run(
        """
        set -e
        vault auth enable -path=oidc-prod jwt
        vault write auth/oidc-prod/config oidc_discovery_url=%s oidc_discovery_ca_pem=@%s
        vault write auth/oidc-prod/role/web role_type=jwt user_claim=sub bound_audiences=pawl \\
          bound_subject=system:serviceaccount:default:batch token_policies=web
        """
            .formatted(kubernetes.url(), kubernetes.ca()));

    assertThat(login("oidc-prod", "batch")).containsPattern("token_meta_role +web");
    assertThat(login("oidc-prod", "reviewer")).contains("Code: 400");
  }
}
