// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A real Kubernetes API server with its etcd, and no nodes. */
final class Kubernetes implements AutoCloseable {
  private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";
  private static final String ADMIN_TOKEN = "admin-token";

  private final TestCa ca;
  private final TestHttpClient http;
  private final Shell.Job processes;

  private record TokenRequest(Status status) {}

  private record Status(String token) {}

  Kubernetes(Shell shell) {
    ca = new TestCa(shell.home(), "kubernetes-ca");
    TlsFiles tls = ca.issueForServer("kubernetes", TestCa.keys("RSA", 2048));
    http = new TestHttpClient(TestHttpClient.freePort(), Credentials.trusting(ca.file()));
    processes =
        shell.start(
            """
            etcd=http://127.0.0.1:%d peer=http://127.0.0.1:%d port=%d cert=%s key=%s
            echo %s,admin,1,system:masters > users
            etcd --listen-client-urls=$etcd --advertise-client-urls=$etcd --listen-peer-urls=$peer \\
              --unsafe-no-fsync --log-level=error &
            kube-apiserver --etcd-servers=$etcd --bind-address=127.0.0.1 --secure-port=$port \\
              --advertise-address=127.0.0.1 --endpoint-reconciler-type=none \\
              --token-auth-file=users --authorization-mode=RBAC \\
              --tls-cert-file=$cert --tls-private-key-file=$key \\
              --service-account-issuer=https://127.0.0.1:$port \\
              --service-account-key-file=$key --service-account-signing-key-file=$key
            """
                .formatted(
                    TestHttpClient.freePort(),
                    TestHttpClient.freePort(),
                    http.port(),
                    tls.certificate(),
                    tls.key(),
                    ADMIN_TOKEN));
    try {
      Deadline.await(processes::output, this::isReady);
    } catch (AssertionError e) {
      processes.close();
      throw e;
    }
  }

  private boolean isReady() {
    try {
      return send("GET", "/readyz", "").statusCode() == 200
          && send("GET", "/api/v1/namespaces/default", "").statusCode() == 200;
    } catch (UncheckedIOException notListening) {
      return false;
    }
  }

  String url() {
    return http.url();
  }

  Path ca() {
    return ca.file();
  }

  /** Returns a kubeconfig file for an administrator. */
  String kubeconfig() {
    return """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: %s}}]
        """
        .formatted(url(), ca(), ADMIN_TOKEN);
  }

  void createServiceAccount(String name) {
    post(ACCOUNTS, Map.of("metadata", Map.of("name", name)));
  }

  void deleteServiceAccount(String name) {
    assertThat(send("DELETE", ACCOUNTS + "/" + name, "").statusCode()).isEqualTo(200);
  }

  /** Issues a JWT, as the kubelet does for a pod. */
  String token(String account, String audience) {
    String response =
        post(
            ACCOUNTS + "/" + account + "/token",
            Map.of("spec", Map.of("audiences", List.of(audience))));
    return Json.readResponse(response.getBytes(UTF_8), TokenRequest.class).status().token();
  }

  /** Grants a cluster role to a user or a group. */
  void bind(String role, String kind, String subject) {
    post(
        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
        Map.of(
            "metadata", Map.of("generateName", "pawl-"),
            "roleRef", Map.of("kind", "ClusterRole", "name", role),
            "subjects", List.of(Map.of("kind", kind, "name", subject))));
  }

  @CanIgnoreReturnValue
  private String post(String path, Map<String, ?> resource) {
    HttpResponse<String> response = send("POST", path, Json.write(resource));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return response.body();
  }

  private HttpResponse<String> send(String method, String path, String body) {
    return http.send(
        method,
        path,
        body,
        "Authorization",
        "Bearer " + ADMIN_TOKEN,
        "Content-Type",
        "application/json");
  }

  @Override
  public void close() {
    processes.close();
  }
}
