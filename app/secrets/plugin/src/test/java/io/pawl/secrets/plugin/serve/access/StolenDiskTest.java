// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.RecordedSchema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.client.ClusterAdmin.RestoreOption;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.RestoreListener;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.PlantedNames;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What someone without the KEK learns about secrets and access control from a node's files. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class StolenDiskTest {
  private static final String NAME = "public-name";
  private static final String PLANTED = "planted";
  private static final String MARKER = "confidential";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void the_files_contain_names_but_no_marker(String engine) throws IOException {
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = engine;
      node.start();
      writeMarkers(node.http(), pawl.vaultApi());
      var unused = pawl.cluster().takeSnapshot();
      ClusterId cluster = node.clusterId();
      node.stop();
      markEveryTable(node, cluster);

      StringBuilder files = new StringBuilder();
      for (Path file : TestDirectories.listRecursively(node.data)) {
        files.append(Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1) : "");
      }
      List<String> keys = new ArrayList<>();
      try (WriterRegistryStore raw = node.openRawStore()) {
        // An engine may compress its files, which hides their content from a search.
        raw.scan(
            Bytes.EMPTY,
            (key, row) -> {
              files.append(text(row));
              return keys.add(text(key));
            });
      }
      List<String> marked = new ArrayList<>();
      try (LocalStore store = node.openStore(cluster)) {
        store.scan(
            Bytes.EMPTY,
            (key, row) -> {
              String table = text(key).replaceFirst("(?s)\\|.*", "");
              if (text(key.concat(row)).contains(MARKER) && !text(key).endsWith(PLANTED)) {
                marked.add(table);
              }
              return true;
            });
      }

      assertThat(files.indexOf(NAME)).isNotNegative();
      assertThat(files.indexOf(MARKER)).isNegative();
      assertThat(keys).noneMatch(key -> key.contains(MARKER));
      assertThat(marked)
          .contains("!value", "!policy", "!mount", "!role", "!role-id", "!secret-id", "!token")
          .contains("!login-config", "!group");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "mvstore"})
  void the_names_in_access_control_are_hidden_even_while_a_restore_stages_them(String engine)
      throws IOException {
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = engine;
      PlantedNames names = PlantedNames.plant(node.start().http());
      ClusterId cluster = node.clusterId();
      Path backup = directory.resolve("backup");
      var unused = pawl.cluster().backup(backup);
      pawl.cluster()
          .restore(
              backup,
              directory.resolve("undo"),
              Set.of(RestoreOption.KEEP_TOKENS),
              (step, bytes, total) -> {});
      names.assertInEffect(node.http());

      stopWithStagedRows(node, backup);

      PlantedNames.assertHidden(node);
      try (LocalStore store = node.openStore(cluster)) {
        assertThat(PlantedNames.tablesWith("!restore-batch|", store)).isNotEmpty();
        assertThat(PlantedNames.tablesWith(PlantedNames.MARKER, store))
            .hasSameSizeAs(Features.CATALOG.tablesWithSecretKeys());
      }
    }
  }

  private void stopWithStagedRows(TestNode node, Path backup) {
    RestoreListener stopper =
        (step, bytes, total) -> {
          if (step == RestoreListener.Step.SAVING) {
            node.stop();
            throw new ClientKilled();
          }
        };
    try (PawlClient pawl = node.http().pawlClient()) {
      assertThatThrownBy(
              () ->
                  pawl.cluster()
                      .restore(
                          backup,
                          directory.resolve("unsaved"),
                          Set.of(RestoreOption.KEEP_TOKENS),
                          stopper))
          .isInstanceOf(ClientKilled.class);
    }
  }

  /** After an exception, the client would keep trying to abandon its restore. */
  private static final class ClientKilled extends Error {
    private static final long serialVersionUID = 1;
  }

  /** Covers the tables whose rows no request can put a marker in. */
  private static void markEveryTable(TestNode node, ClusterId cluster) throws IOException {
    Slices slices = Features.CATALOG.slices();
    try (LocalStore store = node.openStore(cluster)) {
      slices.implementing(Slice.class).stream()
          .flatMap(slice -> RecordedSchema.of(slice, slices).tables().stream())
          .map(table -> table.prefix().concat(Bytes.utf8(PLANTED)))
          .forEach(key -> store.commit(Map.of(key, Optional.of(Bytes.utf8(MARKER)))));
    }
  }

  private static void writeMarkers(TestHttpClient http, VaultApiClient vault) {
    assertThat(http.put(NAME, MARKER, "Content-Type", "text/" + MARKER).statusCode())
        .isEqualTo(204);
    vault.write("secret/metadata/" + NAME, Map.of("custom_metadata", Map.of(MARKER, MARKER)));
    vault.write(
        "sys/policies/acl/p",
        Map.of("policy", "path \"%s/*\" { capabilities = [\"read\"] }".formatted(MARKER)));
    vault.write("sys/mounts/transit", Map.of("type", "transit", "description", MARKER));
    vault.write("transit/keys/k", Map.of());
    vault.write("auth/token/create", Map.of("policies", "p", "meta", Map.of(MARKER, MARKER)));
    for (String type : List.of("approle", "jwt", "kubernetes")) {
      vault.write("sys/auth/" + type, Map.of("type", type, "description", MARKER));
    }
    vault.write("auth/approle/role/web", Map.of("role_id", MARKER));
    vault.write(
        "auth/approle/role/web/secret-id", Map.of("metadata", "{\"a\":\"%s\"}".formatted(MARKER)));
    vault.write("auth/jwt/role/web", Map.of("user_claim", "sub", "bound_subject", MARKER));
    vault.write(
        "auth/kubernetes/config",
        Map.of("kubernetes_host", "https://" + MARKER, "token_reviewer_jwt", MARKER));
    vault.write("identity/group/name/team", Map.of("type", "external", "policies", MARKER));
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), ISO_8859_1);
  }
}
