// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.app.cli.Shell;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Runs Pawl in processes of its own, because a JVM cannot change its umask. */
@Tag("faults")
@EnabledOnOs(value = LINUX, disabledReason = "Needs GNU stat and timeout")
final class FileModesTest {
  @Test
  void data_and_backups_are_private_whatever_the_umask(@TempDir Path home) {
    String script =
        """
        set -e
        umask 0
        pawl kek generate kek
        pawl serve --node n1 --data data --listen %d --http %d --kek kek --backup-dir backups &
        export PAWL_ADDR=http://127.0.0.1:%2$d
        pawl init --timeout 1m
        pawl backup create manual.backup
        curl -sf -X POST $PAWL_ADDR/v1/backup
        cp -p data/pawl.internal/backup spooled.backup
        pawl restore manual.backup --save undo.backup --yes
        timeout 60 sh -c 'until ls backups/*.backup; do sleep 0.1; done'
        kill $!
        wait $! || true
        stat -c 'mode %%a %%n' data data/* backups backups/* *.backup
        """
            .formatted(TestHttpClient.freePort(), TestHttpClient.freePort());

    String output = new Shell(home, Map.of()).run(script);

    assertThat(output.lines().filter(line -> line.startsWith("mode ")))
        .hasSizeGreaterThanOrEqualTo(8)
        .allSatisfy(
            line ->
                assertThat(line).startsWith(line.endsWith(".backup") ? "mode 600" : "mode 700"));
  }
}
