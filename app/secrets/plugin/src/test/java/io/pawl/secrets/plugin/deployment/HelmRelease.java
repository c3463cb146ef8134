// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.secrets.plugin.deployment.Workstation.quote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The chart, installed as the Kubernetes guide describes, and the guide's application pod. Closing
 * it deletes the namespaces of both.
 */
final class HelmRelease implements AutoCloseable {
  /** Lets four members share one node with two cores. */
  private static final String ONE_NODE = " --set antiAffinity=false,resources.requests.cpu=400m ";

  private final Workstation workstation;
  private final ResourceStack created = new ResourceStack();

  /**
   * Part of the output of {@code pawl members list}. It omits the version of a member that is down.
   */
  record Member(String id, Optional<String> version) {}

  record Members(List<Member> members) {}

  HelmRelease(Path home) {
    // The tests use a copy, so that switching contexts meanwhile cannot send them to another
    // cluster.
    workstation =
        new Workstation(home, Map.of("KUBECONFIG", home.resolve("kubeconfig").toString()));
    workstation.run(
        "umask 077; kubectl config view --minify --flatten >kubeconfig --kubeconfig "
            + quote(Setting.KUBECONFIG.value()));
  }

  Workstation workstation() {
    return workstation;
  }

  /** Installs and initializes the cluster, with further options for {@code helm install}. */
  void install(String options) {
    runInNewNamespace("pawl", workstation.kubernetesGuide("pawl kek generate"));
    created.add(() -> workstation.run("helm uninstall pawl -n pawl --ignore-not-found"));
    workstation.run(workstation.kubernetesGuide("helm install").strip() + ONE_NODE + options);
    // Provisioning a volume and pulling the image can take longer than a test's usual deadline.
    kubectl("wait pod/pawl-2 --for create");
    kubectl("wait pods --all --for condition=Initialized --timeout 9m");
    operate(workstation.kubernetesGuide("export PAWL_ADDR"));
    runInNewNamespace("billing", workstation.kubernetesGuide("create namespace billing"));
  }

  /** Gives the pods the ID of their database, and waits for the rollout. */
  void setDatabaseId() {
    operate(workstation.kubernetesGuide("Database ID"));
  }

  /**
   * Runs the command that creates the namespace first, so that an existing one is never deleted.
   */
  private void runInNewNamespace(String namespace, String commands) {
    String creation = "kubectl create namespace " + namespace;
    assertThat(commands).contains(creation);
    workstation.run(creation);
    created.add(() -> workstation.run("kubectl delete namespace " + namespace));
    workstation.run(commands.replace(creation, ""));
  }

  /** Runs commands as the operator, while the port of {@code pawl-0} is forwarded. */
  @CanIgnoreReturnValue
  String operate(String commands) {
    String exports =
        workstation
            .kubernetesGuide("export PAWL_ADDR")
            .lines()
            .filter(line -> line.startsWith("export "))
            .collect(Collectors.joining("\n", "", "\n"));
    // With exec, closing the job waits until kubectl has released the port.
    String forward =
        workstation
            .kubernetesGuide("port-forward")
            .replaceFirst("kubectl.*port-forward", "exec $0");
    try (Shell.Job forwarding = workstation.start(forward)) {
      await(
          () -> "the port is forwarded: " + forwarding.output() + describe(),
          () -> forwarding.output().contains("Forwarding from 127.0.0.1"));
      return workstation.run(exports + commands);
    }
  }

  @CanIgnoreReturnValue
  String kubectl(String arguments) {
    return workstation.run("kubectl -n pawl " + arguments);
  }

  /** Runs commands in a member's container. */
  String exec(String pod, String commands) {
    return kubectl("exec %s -c pawl -- bash -c %s".formatted(pod, quote(commands)));
  }

  /** Returns a command that runs the given ones in the application's pod. */
  static String inApplication(String commands) {
    return "kubectl -n billing exec billing -- bash -c " + quote(commands);
  }

  List<Member> members() {
    String json = operate("pawl members list --json 2>/dev/null");
    return Json.readResponse(json.getBytes(UTF_8), Members.class).members();
  }

  List<String> memberIds() {
    return members().stream().map(Member::id).sorted().toList();
  }

  /** Waits for the pod that replaces a deleted one. */
  void awaitReady(String pod) {
    kubectl("wait pod/%s --for create --timeout 2m".formatted(pod));
    kubectl("wait pod/%s --for condition=Ready --timeout 5m".formatted(pod));
  }

  /** Returns the state of the pods and the end of their logs, to explain a failure. */
  String describe() {
    return kubectl("get pods -o wide")
        + kubectl("logs -l app.kubernetes.io/name=pawl -c pawl --prefix --tail 60 || true");
  }

  @Override
  public void close() {
    created.close();
  }
}
