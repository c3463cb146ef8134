// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.domain.markdown.Page;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An operator's working directory, which has the parts of a checkout that the guides use. */
final class Workstation {
  /** Stops a script at its first failure, and names the command. */
  static final String STRICT =
      """
      set -e -o pipefail
      trap 'echo "Failed: $BASH_COMMAND" >&2' ERR
      """;

  /** The contributor's own settings could direct Helm or Pawl to another cluster. */
  private static final String PROLOGUE = STRICT + "unset ${!HELM_KUBE@} ${!PAWL_@}\n";

  /** Part of the name of each image and container, so that no test meets an older one. */
  private final String id = "pawl-test-" + UUID.randomUUID();

  private final Shell shell;

  Workstation(Path home, Map<String, String> environment) {
    shell = new Shell(home, environment);
    useCheckout(currentCheckout());
  }

  static Path currentCheckout() {
    return Path.of("../../..").toAbsolutePath().normalize();
  }

  /** Switches to the chart, the Containerfile and the release archive of a checkout. */
  void useCheckout(Path checkout) {
    run(
        """
        rm -rf app
        mkdir -p app/target app/secrets
        # Pawl 5.0 has these files one level higher.
        cp -r "$(ls -d '%1$s'/app/{secrets/,}deploy 2>/dev/null)" app/secrets
        cp '%1$s'/app/target/{pawl-*.tar.gz,SHA256SUMS} app/target
        """
            .formatted(checkout));
  }

  String id() {
    return id;
  }

  String repository() {
    return Setting.REGISTRY.value() + "/" + id;
  }

  /** Returns the commands of a block, with this test's names for the image and the container. */
  String kubernetesGuide(String excerpt) {
    return Page.read(Path.of("docs/secrets/kubernetes.md"))
        .commandsWith(excerpt)
        .replace("registry.example.com/pawl", repository())
        .replace("pawl-trial", id);
  }

  /** Runs commands, asserts that each succeeds, and returns their output. */
  @CanIgnoreReturnValue
  String run(String commands) {
    return shell.run(PROLOGUE + commands);
  }

  Shell.Job start(String commands) {
    return shell.start(PROLOGUE + commands);
  }

  /** Returns a command that sets {@code DATABASE} to the ID that {@code pawl} has printed. */
  static String assignDatabaseId(String output) {
    Matcher line = Pattern.compile("(?m)^Database ID: (\\w+)$").matcher(output);
    checkArgument(line.find(), "No database ID in: %s", output);
    return "DATABASE=" + line.group(1) + "\n";
  }

  /** Returns text as one word of a shell command. */
  static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
