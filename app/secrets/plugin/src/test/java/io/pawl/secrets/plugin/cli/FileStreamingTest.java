// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.secrets.plugin.harness.TestNode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code pawl encrypt} and {@code pawl decrypt} with large files and signals, in real
 * processes.
 */
@Tag("long")
final class FileStreamingTest {
  /** These override the shell's options. Only the optimizing compiler uses AES instructions. */
  private static final String SMALL_HEAP = "-Xmx24m -XX:+UseSerialGC -XX:TieredStopAtLevel=4";

  @TempDir private Path home;
  private TestNode node;
  private Shell shell;

  @BeforeEach
  void startNode() {
    node = new TestNode(home).start();
    shell = new Shell(home, Map.of("PAWL_ADDR", node.http().url()));
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  private void createKey() {
    node.http().send("POST", "/v1/sys/mounts/transit", "{\"type\": \"transit\"}");
    node.http().send("POST", "/v1/transit/keys/k", "");
  }

  @Test
  void two_gibibytes_pass_through_small_heaps_with_progress() {
    createKey();

    String output =
        shell.run(
            """
            set -e -o pipefail
            export _JAVA_OPTIONS='%s'
            echo first > large; truncate -s 2G large; echo last >> large
            pawl encrypt --key k --in large --progress | pawl decrypt --key k | cmp - large
            """
                .formatted(SMALL_HEAP));

    assertThat(output).containsOnlyOnce(": 1024 MiB (50%)").contains(": 2048 MiB (100%)\n");
  }

  @Test
  void a_terminated_decryption_leaves_no_plaintext() {
    createKey();

    shell.run(
        """
        set -e
        head -c 1000000 /dev/zero | pawl encrypt --key k > encrypted
        mkdir out; mkfifo pipe
        pawl decrypt --key k --in pipe --out out/plain &
        exec 3> pipe; head -c 500000 encrypted >&3
        until [ -s out/.*.pawl-tmp ]; do sleep 0.1; done
        kill $!; wait
        rmdir out
        """);
  }
}
