// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.RestoreListener;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores a backup on a running cluster. The fault campaign interrupts it at random moments. */
@Execution(ExecutionMode.CONCURRENT)
final class LiveRestoreTest {
  private static final String VALUE = "/v1/values/db";

  @TempDir Path directory;

  @Test
  void a_restore_needs_confirmation_and_an_intact_backup_and_can_be_undone() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore");
        PawlClient pawl = cluster.client(0)) {
      TestHttpClient http = cluster.member(0);
      String token = http.createToken("app").token();
      Path backup = backUpAndChange(pawl);
      Path modified = Files.copy(backup, directory.resolve("modified"));
      TestDirectories.corrupt(modified);

      assertThat(restore(http, backup, "undo").err()).contains("Nothing was restored", "--yes");
      assertThat(restore(http, modified, "undo", "--yes").err())
          .contains("SNAPSHOT_MALFORMED", "Nothing was restored");
      assertThat(http.get(VALUE).body()).isEqualTo("later");
      List<KeyApi.Key> keys = pawl.keys().keys();

      Output restored = restore(http, backup, "undo", "--yes");
      assertThat(restored.out()).as(restored.err()).contains("Operator token");
      assertThat(http.get(VALUE).body()).isEqualTo("backed up");
      assertThat(http.send("GET", "/v1/revision", "", "X-Vault-Token", token).statusCode())
          .isEqualTo(401);
      assertThat(pawl.keys().keys())
          .map(KeyApi.Key::id)
          .isEqualTo(Lists.transform(keys, KeyApi.Key::id));
      long revision = http.status().toStatus().revision();

      String shown =
          Output.stderrOnTerminal(
              command(http, directory.resolve("undo"), "redo", "--yes", "--keep-tokens"));

      assertThat(shown)
          .containsSubsequence(
              "Uploading the backup: 0 MiB (100%)\n",
              "Saving the current state: 0 MiB (100%)\n", "Replacing the data: 0 MiB (100%)\n");
      assertThat(http.get(VALUE).body()).isEqualTo("later");
      assertThat(http.send("GET", "/v1/revision", "", "X-Vault-Token", token).statusCode())
          .isEqualTo(200);
      assertThat(http.status().toStatus().revision()).isGreaterThan(revision + (1L << 32));
    }
  }

  @Test
  void a_restore_names_the_transit_keys_that_it_would_destroy_and_needs_an_option()
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore");
        PawlClient pawl = cluster.client(0)) {
      TestHttpClient http = cluster.member(0);
      String ciphertext = encryptInNewMount(pawl, http);
      Path backup = backUpAndChange(pawl);
      var unused = encryptInNewMount(pawl, http);

      Output refused = restore(http, backup, "undo", "--yes", "--force");

      assertThat(refused.code()).isNotZero();
      assertThat(refused.err())
          .contains("Nothing was restored", "transit/keys/k (version 1)", "--destroy-keys");
      assertThat(http.get(VALUE).body()).isEqualTo("later");

      Output restored = restore(http, backup, "undo", "--yes", "--destroy-keys");

      assertThat(restored.err()).contains("needs a new backup");
      assertThat(pawl.transitCipher("transit", "k").decrypt(ciphertext)).containsExactly(7);
    }
  }

  @Test
  @Tag("faults")
  void the_printed_command_undoes_a_restore() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore");
        PawlClient pawl = cluster.client(0)) {
      TestHttpClient http = cluster.member(0);
      var unused = encryptInNewMount(pawl, http);
      Path backup = backUpAndChange(pawl);
      String token = http.createToken("app").token();
      String ciphertext = encryptInNewMount(pawl, http);
      Shell shell = new Shell(Files.createDirectory(directory.resolve("elsewhere")), Map.of());
      String restored = restore(http, backup, "Dana's $HOME", "--yes", "--destroy-keys").out();

      String undone = shell.run(undoCommandIn(restored));

      assertThat(restored).contains("does not revert", "transit key versions", "denials");
      assertThat(http.get(VALUE).body()).isEqualTo("later");
      assertThat(http.send("GET", "/v1/revision", "", "X-Vault-Token", token).statusCode())
          .isEqualTo(200);
      assertThat(pawl.transitCipher("transit", "k").decrypt(ciphertext)).containsExactly(7);

      shell.run(undoCommandIn(undone));

      assertThat(http.get(VALUE).body()).isEqualTo("backed up");
    }
  }

  private static String undoCommandIn(String output) {
    Matcher advice = Pattern.compile("To undo it, run: (.*)").matcher(output);
    assertThat(advice.find()).as(output).isTrue();
    return advice.group(1);
  }

  private static String encryptInNewMount(PawlClient pawl, TestHttpClient http) {
    http.send("DELETE", "/v1/sys/mounts/transit", "");
    pawl.vaultApi().write("sys/mounts/transit", Map.of("type", "transit"));
    return pawl.transitCipher("transit", "k").encrypt(new byte[] {7});
  }

  @Test
  @Tag("faults")
  void the_cluster_keeps_its_members_and_one_that_was_down_catches_up() throws IOException {
    try (TestCluster cluster =
            new TestCluster(directory, Kind.AUDITED, "mvstore", "rocksdb", "mvstore");
        PawlClient pawl = cluster.client(1)) {
      Path backup = backUpAndChange(pawl);
      List<String> ids = Lists.transform(pawl.cluster().members(), MemberApi.MemberReport::id);
      cluster.node(2).awaitAccepted();
      cluster.stop(2);

      pawl.cluster()
          .restore(backup, directory.resolve("undo"), Set.of(), (step, bytes, total) -> {});
      pawl.put("secret/new", "acknowledged");
      cluster.stop(1);
      cluster.start(2);

      assertThat(cluster.member(2).sendUntilServed("GET", VALUE, "").body()).isEqualTo("backed up");
      assertThat(cluster.member(2).sendUntilServed("GET", "/v1/values/new", "").body())
          .isEqualTo("acknowledged");
      assertThat(pawl.cluster().members()).map(MemberApi.MemberReport::id).hasSameElementsAs(ids);
    }
  }

  @Test
  @Tag("faults")
  void a_recovered_cluster_finishes_a_restore_that_was_committed() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Kind.IN_PROCESS, "rocksdb");
        PawlClient pawl = cluster.client(0)) {
      Path backup = backUpAndChange(pawl);
      pawl.put("secret/undone", "later");
      RestoreListener stopAfterCommit =
          (step, bytes, total) -> {
            if (step == RestoreListener.Step.LOADING) {
              cluster.stop(0);
              throw new CancellationException();
            }
          };
      assertThatThrownBy(
              () ->
                  pawl.cluster()
                      .restore(backup, directory.resolve("undo"), Set.of(), stopAfterCommit))
          .isInstanceOf(CancellationException.class);
      TestDirectories.copy(cluster.node(0).data, directory.resolve("moved"));
      cluster.node(0).data = directory.resolve("moved");
      cluster.start(0);

      TestHttpClient http = cluster.member(0);
      assertThat(http.send("POST", "/v1/cluster?from=data", "").statusCode()).isEqualTo(200);

      assertThat(http.sendUntilServed("GET", VALUE, "").body()).isEqualTo("backed up");
      assertThat(http.get("/v1/values/undone").statusCode()).isEqualTo(404);
      try (PawlClient recovered = http.pawlClient()) {
        retireInheritedKeys(http, recovered);
      }
      assertThat(http.get(VALUE).body()).isEqualTo("backed up");
    }
  }

  @ParameterizedTest
  @MethodSource("io.pawl.core.internal.replica.GoldenStates#frozenVersions")
  @Tag("faults")
  void a_golden_backup_restores_after_its_keys_have_been_retired(int version) throws IOException {
    GoldenFiles golden = GoldenFiles.of(version);
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = "mvstore";
      Files.write(node.kek, Files.readAllBytes(golden.kek()));
      node.launch();
      var unused = pawl.cluster().init(golden.backup(), /* keepTokens= */ false);
      var unusedVersion = pawl.cluster().upgrade();
      retireInheritedKeys(node.http(), pawl);
      pawl.put("secret/" + GoldenFiles.VALUE, "later");

      assertThat(restore(node.http(), golden.backup(), "undo", "--yes").err())
          .contains("is a backup of cluster", "--force");
      Output restored = restore(node.http(), golden.backup(), "undo", "--yes", "--force");

      assertThat(node.http().get("/v1/values/" + GoldenFiles.VALUE).body())
          .as(restored.err())
          .isEqualTo("newer");
      assertThat(pawl.transitCipher("transit", "k").decrypt(golden.expected().ciphertext()))
          .asString(UTF_8)
          .isEqualTo(GoldenFiles.PLAINTEXT);
      assertThat(pawl.keys().keys()).allMatch(key -> key.origin().isEmpty());
      assertThat(node.http().status().clusterVersion()).contains(ClusterVersion.SUPPORTED.value());
    }
  }

  private static void retireInheritedKeys(TestHttpClient member, PawlClient pawl) {
    Deadline.await(() -> pawl.keys().leftToReencrypt() == 0);
    var unused = pawl.cluster().compact();
    for (KeyApi.Key key : pawl.keys().keys()) {
      if (key.origin().isPresent()) {
        Output retired =
            Output.of("keys", "retire", Long.toString(key.id()), "--addr=" + member.url());
        assertThat(retired.code()).as(retired.err()).isZero();
      }
    }
  }

  private Path backUpAndChange(PawlClient pawl) throws IOException {
    Path backup = directory.resolve("backup");
    pawl.put("secret/db", "backed up");
    var unused = pawl.cluster().backup(backup);
    pawl.put("secret/db", "later");
    return backup;
  }

  private Output restore(TestHttpClient member, Path backup, String save, String... options) {
    return Output.of(command(member, backup, save, options));
  }

  private String[] command(TestHttpClient member, Path backup, String save, String... options) {
    String[] command = {
      "restore",
      backup.toString(),
      "--save=" + directory.resolve(save),
      "--addr=" + member.url(),
      Output.UNTIL_DEADLINE
    };
    return ObjectArrays.concat(command, options, String.class);
  }
}
