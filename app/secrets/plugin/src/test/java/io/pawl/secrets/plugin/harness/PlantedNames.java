// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A policy, a role, a group, an alias, mounts and principals, whose names a store must not reveal.
 *
 * @param allowed a token that the policy lets read a value
 * @param denied a token with the same policy, whose principal is denied
 */
public record PlantedNames(String allowed, String denied) {
  /** Ends each name, because an engine may omit the prefix that a key shares with the last one. */
  public static final String MARKER = "codename";

  private static final String POLICY = "policy-" + MARKER;
  private static final String MOUNT = "directory-" + MARKER + "/mount-" + MARKER;
  private static final String APPROLE = "auth/approle-" + MARKER;
  private static final String JWT = "auth/jwt-" + MARKER;
  private static final String ROLE = "role-" + MARKER;
  private static final String GROUP = "group-" + MARKER;
  private static final String DENIED = "denied-" + MARKER;
  private static final String ROLE_ID = "id-" + MARKER;

  public static PlantedNames plant(TestHttpClient operator) {
    try (PawlClient pawl = operator.pawlClient()) {
      VaultApiClient vault = pawl.vaultApi();
      vault.write("sys/mounts/" + MOUNT, Map.of("type", "kv"));
      vault.write(MOUNT + "/value", Map.of("field", "content"));
      vault.write(
          "sys/policies/acl/" + POLICY,
          Map.of("policy", "path \"%s/*\" { capabilities = [\"read\"] }".formatted(MOUNT)));
      vault.write("sys/" + APPROLE, Map.of("type", "approle"));
      vault.write(APPROLE + "/role/" + ROLE, Map.of("role_id", ROLE_ID));
      plantGroup(vault);
      plantPerson(vault, operator);
      PlantedNames names = new PlantedNames(token(pawl, "allowed-" + MARKER), token(pawl, DENIED));
      var unused = pawl.access().deny(DENIED);
      names.assertInEffect(operator);
      return names;
    }
  }

  private static void plantGroup(VaultApiClient vault) {
    vault.write("sys/" + JWT, Map.of("type", "jwt"));
    String accessor = vault.read("sys/" + JWT).orElseThrow().string("accessor");
    String id =
        vault.write("identity/group/name/" + GROUP, Map.of("type", "external")).string("id");
    vault.write(
        "identity/group-alias",
        Map.of("name", "alias-" + MARKER, "mount_accessor", accessor, "canonical_id", id));
  }

  private static void plantPerson(VaultApiClient vault, TestHttpClient member) {
    TestIssuer issuer = TestIssuer.ec("1");
    vault.write(JWT + "/config", Map.of("jwt_validation_pubkeys", issuer.pem()));
    vault.write(
        JWT + "/role/" + ROLE,
        Map.of("user_claim", "sub", "bound_audiences", "pawl", "groups_claim", "groups"));
    String jwt =
        issuer.sign(
            Map.of("sub", "person-" + MARKER, "aud", "pawl", "exp", 1L << 40, "groups", List.of()));
    String login = Json.write(Map.of("role", ROLE, "jwt", jwt));
    assertThat(member.send("POST", "/v1/" + JWT + "/login", login).statusCode()).isEqualTo(200);
  }

  private static String token(PawlClient pawl, String principal) {
    return pawl.access().createToken(principal, false, Optional.empty(), POLICY).token();
  }

  /** Checks that a member finds the rows, both with lookups and with scans. */
  public void assertInEffect(TestHttpClient operator) {
    String value = "/v1/" + MOUNT + "/value";
    assertThat(operator.send("GET", value, "", "X-Vault-Token", allowed).statusCode())
        .isEqualTo(200);
    assertThat(operator.send("GET", value, "", "X-Vault-Token", denied).statusCode())
        .isEqualTo(403);
    try (PawlClient pawl = operator.pawlClient()) {
      VaultApiClient vault = pawl.vaultApi();
      assertThat(vault.list("sys/policies/acl")).contains(POLICY);
      assertThat(vault.list("identity/group/name")).contains(GROUP);
      assertThat(vault.list(APPROLE + "/role")).containsExactly(ROLE);
      String secretId =
          vault.write(APPROLE + "/role/" + ROLE + "/secret-id", Map.of()).string("secret_id");
      String login = Json.write(Map.of("role_id", ROLE_ID, "secret_id", secretId));
      assertThat(operator.send("POST", "/v1/" + APPROLE + "/login", login).statusCode())
          .isEqualTo(200);
    }
  }

  /** Searches the keys of a stopped node's engine, and all of its files. */
  public static void assertHidden(TestNode node) throws IOException {
    List<Path> files = TestDirectories.filesContaining(MARKER, node.data);
    try (WriterRegistryStore raw = node.openRawStore()) {
      assertThat(tablesWith(MARKER, raw)).isEmpty();
    }
    assertThat(files).isEmpty();
  }

  /** Returns the names of the tables in which a key contains a string. */
  public static Set<String> tablesWith(String part, OrderedBytes store) {
    Set<String> tables = new TreeSet<>();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          String text = new String(key.toArray(), ISO_8859_1);
          if (text.contains(part)) {
            tables.add(text.replaceFirst("(?s)\\|.*", ""));
          }
          return true;
        });
    return tables;
  }
}
