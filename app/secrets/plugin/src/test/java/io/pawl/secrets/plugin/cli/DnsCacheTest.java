// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.Shell;
import io.pawl.core.harness.Jvm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The JDK reads its DNS cache policy once, so a node must set it before anything looks up a name.
 */
@Tag("faults")
final class DnsCacheTest {
  @Test
  void a_node_forgets_the_address_of_a_peer_after_a_second(@TempDir Path home) {
    List<String> pawl =
        Jvm.command(PolicyPrinter.class, List.of("--add-exports=java.base/sun.net=ALL-UNNAMED"));

    assertThat(new Shell(home).run("'%s' serve --help".formatted(String.join("' '", pawl))))
        .contains("addresses: 1 s, failures: 1 s");
  }

  /** Runs Pawl, and prints the policy that is in effect when it exits. */
  static final class PolicyPrinter {
    private PolicyPrinter() {}

    public static void main(String[] args) {
      Runtime.getRuntime().addShutdownHook(new Thread(PolicyPrinter::print));
      Pawl.main(args);
    }

    private static void print() {
      try {
        Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
        System.out.printf(
            "addresses: %s s, failures: %s s%n",
            policy.getMethod("get").invoke(null), policy.getMethod("getNegative").invoke(null));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
