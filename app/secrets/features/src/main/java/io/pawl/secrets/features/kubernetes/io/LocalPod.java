// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.io;

import static java.util.stream.Collectors.toSet;

import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The service account of the pod that this node runs in. Its token is only ever sent to the pod's
 * own API server, verified by the pod's own CA, because it would otherwise belong to anyone who can
 * configure a login method.
 *
 * @param apiServers the URLs of that server, without a default port. Empty outside Kubernetes
 * @param directory where the kubelet keeps {@code ca.crt} and {@code token} up to date
 */
public record LocalPod(Set<String> apiServers, Path directory) {
  record Access(Endpoint server, String token) {
    /** Omits the token. */
    @Override
    public String toString() {
      return "access to " + server.url();
    }
  }

  public static LocalPod of(Map<String, String> environment) {
    Path directory = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    if (host == null) {
      return new LocalPod(Set.of(), directory);
    }
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    return new LocalPod(
        Stream.of(
                (host.contains(":") ? "[" + host + "]" : host) + ":" + port,
                "kubernetes.default.svc",
                "kubernetes.default.svc.cluster.local")
            .map(authority -> normalize("https://" + authority))
            .collect(toSet()),
        directory);
  }

  private static String normalize(String url) {
    return url.replaceFirst("(:443)?/?$", "");
  }

  /** Returns the pod's credentials if the configuration is for its own cluster, and allows them. */
  Optional<Access> accessTo(KubernetesConfig config) {
    Endpoint server = config.server();
    if (config.ignoresLocalPod() || !apiServers.contains(normalize(server.url()))) {
      return Optional.empty();
    }
    try {
      String ca = read("ca.crt");
      return !ca.isEmpty() && (server.caPem().isEmpty() || server.caPem().strip().equals(ca))
          ? Optional.of(new Access(new Endpoint(server.url(), ca), read("token")))
          : Optional.empty();
    } catch (IOException notMounted) {
      return Optional.empty();
    }
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file)).strip();
  }
}
