// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.Shell;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the CLI as a process, and {@code pawl exec} through the real launcher. */
@Tag("clients")
final class LauncherTest {
  private static TestNode node;
  private static Shell shell;

  @BeforeAll
  static void startNode(@TempDir Path data, @TempDir Path home) throws IOException {
    node = new TestNode(data);
    node.start();
    shell = new Shell(home, Map.of("PAWL_ADDR", node.http().url(), "T", Output.UNTIL_DEADLINE));
    shell.run("pawl put $T secret/env PW=s3cret");
  }

  @AfterAll
  static void stopNode() throws IOException {
    node.close();
  }

  @Test
  void an_ssh_key_still_works_after_every_command() {
    shell.run(
        """
        set -e -o pipefail
        umask 077
        ssh-keygen -q -t ed25519 -N '' -f id
        pawl put $T secret/ssh KEY=@id
        pawl patch $T secret/ssh LOGIN=git
        pawl get $T secret/ssh --dotenv | pawl put $T secret/copy --dotenv
        pawl get $T secret/copy//KEY --out copy
        ssh-keygen -y -f copy | cmp - id.pub
        pawl exec $T --env-fields secret/copy -- sh -c 'printf %s "$KEY"' | cmp - id
        """);
  }

  @Test
  void the_command_takes_over_the_process_with_its_input_signals_and_exit_code() {
    String script =
        """
        mkfifo ready
        # Under nohup, the signal is ignored, and a shell cannot trap it.
        echo input | env --default-signal=HUP pawl exec $T --env-fields secret/env -- sh -c '
          trap "echo reloaded; exit 7" HUP
          cat; echo $$ >&3; while sleep 0.1; do :; done' 3>ready &
        read pid <ready
        [ "$pid" = $! ] && echo replaced
        kill -HUP $!
        wait $!
        echo $?
        """;

    assertThat(shell.run(script)).isEqualTo("input\nreplaced\nreloaded\n7\n");
  }

  @Test
  void the_command_gains_only_the_secrets_and_loses_only_the_token() {
    String script =
        """
        export HOME=$PWD version=mine PAWL_TOKEN=
        state='env | grep -vE "^(_|SHLVL)=" | sort; ls /proc/self/fd; grep SigIgn /proc/self/status'
        sh -c "$state" >before
        pawl exec $T --env-fields secret/env -- sh -c "$state" >after
        diff before after | grep '^[<>]'
        """;

    assertThat(shell.run(script)).isEqualTo("< PAWL_TOKEN=\n> PW=s3cret\n");
  }

  @Test
  void tracing_the_launcher_reveals_no_secret() {
    String script = "bash -axv .distribution/bin/pawl exec $T --env-fields secret/env -- env -u PW";

    assertThat(shell.run(script)).doesNotContain("s3cret", "x73");
  }

  @Test
  void errors_and_help_are_printed_and_run_nothing() {
    String script =
        """
        pawl exec $T --json --env-fields secret/typo -- echo started; echo "code $?"
        pawl exec --help -- echo started; echo "code $?"
        """;

    assertThat(shell.run(script))
        .containsSubsequence("VALUE_UNKNOWN", "code 11", "Usage:", "code 0")
        .doesNotContain("started");
  }

  @Test
  void the_version_of_java_is_found_behind_a_shim() {
    String script =
        """
        mkdir -p shim/bin
        printf '#!/bin/sh\\nexec "%s/bin/java" "$@"\\n' >shim/bin/java
        chmod +x shim/bin/java
        export JAVA_HOME=$PWD/shim
        JAVA_TOOL_OPTIONS=-Dfile.encoding=UTF-8 .distribution/bin/pawl --version; echo "code $?"
        JAVA_TOOL_OPTIONS=-Xtypo .distribution/bin/pawl --version; echo "code $?"
        """
            .formatted(System.getProperty("java.home"));

    assertThat(shell.run(script))
        .containsSubsequence("code 0", "Cannot determine the version", "code 70");
  }

  @Test
  void the_locale_never_alters_a_secret() {
    String put = " pawl put $T secret/db PW=$'zo\\303\\253\\001\\177\\n'";

    assertThat(shell.run("! LC_ALL=C" + put)).contains("LC_ALL=C.UTF-8").doesNotContain("zo");
    assertThat(shell.run("LC_ALL=C.UTF-8" + put)).contains("version 1");
    assertThat(shell.run("LC_ALL=C pawl exec $T --env-fields secret/db -- printenv PW"))
        .isEqualTo("zoë\1\177\n\n");
  }
}
