// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.AppRoleRefusal;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretId.StorageKey;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.approle.state.SecretIdTable;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.LoginRefusal;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Specifies roles, login configurations and secret IDs, without any index. */
final class LoginsModel {
  private final KeysModel keys;
  private final TokensModel tokens;
  private final ValuesModel values;
  private final Map<RoleKey, Role> roles = new HashMap<>();
  private final Map<Long, LoginConfig> configs = new HashMap<>();
  private final Map<RoleKey, Long> groups = new HashMap<>();
  private final Map<StorageKey, SecretId> secretIds = new LinkedHashMap<>();

  private record RoleKey(long mountId, RoleName name) {}

  LoginsModel(KeysModel keys, TokensModel tokens, ValuesModel values) {
    this.keys = keys;
    this.tokens = tokens;
    this.values = values;
  }

  boolean hasRole(long mountId, RoleName name) {
    return roles.containsKey(new RoleKey(mountId, name));
  }

  /** The stored secret IDs, valid or not. */
  List<StorageKey> keys() {
    return List.copyOf(secretIds.keySet());
  }

  void change(LoginChange change, long revision) throws Rejection {
    if (change instanceof LoginChange.PutRole put) {
      RoleKey key = new RoleKey(put.mountId(), put.role().name());
      require(
          roles.keySet().stream()
              .filter(other -> other.mountId() == key.mountId() && !other.equals(key))
              .map(other -> roleId(requireNonNull(roles.get(other))))
              .noneMatch(id -> id.isPresent() && id.equals(roleId(put.role()))),
          LoginRefusal.ROLE_ID_IN_USE);
      roles.put(key, put.role());
    } else if (change instanceof LoginChange.DeleteRole delete) {
      roles.remove(new RoleKey(delete.mountId(), delete.name()));
      groups.remove(new RoleKey(delete.mountId(), delete.name()));
    } else {
      configure((LoginChange.Configure) change, revision);
    }
    Coverage.record(change.getClass());
  }

  /** The secret of a configuration is a value of its mount, with only one version. */
  private void configure(LoginChange.Configure change, long revision) throws Rejection {
    long mountId = change.mountId();
    if (change.secret().isPresent()) {
      keys.requireActiveKey(change.secret().get());
    }
    Optional.ofNullable(configs.put(mountId, change.config()))
        .flatMap(old -> old.secretName(mountId))
        .ifPresent(
            name -> {
              values.purge(name);
              Coverage.record(Scenario.LOGIN_SECRET_DESTROYED);
            });
    if (change.secret().isPresent()) {
      ValueName name = change.config().secretName(mountId).orElseThrow();
      ValueChange put = new ValueChange.Put(name, Condition.NONE, "", change.secret().get());
      var unused = values.write(new Write(0, List.of(put)), revision);
    }
  }

  private static Optional<String> roleId(Role role) {
    return role.binding() instanceof AppRoleBinding appRole
        ? Optional.of(appRole.roleId())
        : Optional.empty();
  }

  void change(SecretIdChange change, long revision) throws Rejection {
    if (change instanceof SecretIdChange.Create create) {
      RoleKey role = new RoleKey(create.mountId(), create.role());
      StorageKey key =
          new StorageKey(groups.getOrDefault(role, revision), create.secretId().digest());
      require(roles.containsKey(role), AppRoleRefusal.ROLE_UNKNOWN);
      require(!secretIds.containsKey(key), AppRoleRefusal.SECRET_ID_EXISTS);
      groups.put(role, key.group());
      secretIds.put(key, create.secretId());
    } else if (change instanceof SecretIdChange.Redeem redeem) {
      redeem(redeem);
    } else if (change instanceof SecretIdChange.Destroy destroy) {
      secretIds.remove(key(destroy.mountId(), destroy.role(), destroy.digest()));
    } else {
      SecretIdChange.Sweep sweep = (SecretIdChange.Sweep) change;
      if (secretIds
          .keySet()
          .removeIf(key -> sweep.keys().contains(key) && !isValid(key, sweep.at()))) {
        Coverage.record(Scenario.SECRET_ID_SWEPT);
      }
    }
    Coverage.record(change.getClass());
  }

  private void redeem(SecretIdChange.Redeem redeem) throws Rejection {
    TokenSpec.Login login = redeem.token().spec().login().orElseThrow();
    StorageKey key = key(login.mountId(), new RoleName(login.role()), redeem.digest());
    require(isValid(key, redeem.token().createdAt()), AppRoleRefusal.SECRET_ID_INVALID);
    tokens.create(redeem.token());

    SecretId old = requireNonNull(secretIds.get(key));
    if (old.usesLeft() == 1) {
      Coverage.record(Scenario.SECRET_ID_USED_UP);
      secretIds.remove(key);
    } else if (old.usesLeft() > 1) {
      secretIds.put(
          key,
          new SecretId(
              old.digest(),
              old.createdAt(),
              old.ttl(),
              old.usesLeft() - 1,
              old.metadata(),
              List.of()));
    }
  }

  private StorageKey key(long mountId, RoleName role, Bytes digest) {
    return new StorageKey(groups.getOrDefault(new RoleKey(mountId, role), -1L), digest);
  }

  private boolean isValid(StorageKey key, long at) {
    SecretId secretId = secretIds.get(key);
    return secretId != null
        && groups.containsValue(key.group())
        && (secretId.ttl() == 0 || at < secretId.createdAt() + secretId.ttl());
  }

  void clearSecretIds() {
    groups.clear();
    secretIds.clear();
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    roles.forEach(
        (key, role) -> {
          assertThat(LoginTable.role(state, key.mountId(), key.name())).contains(role);
          roleId(role)
              .ifPresent(
                  id ->
                      assertThat(LoginTable.roleWithAlias(state, key.mountId(), id))
                          .contains(role));
        });
    configs.forEach(
        (mountId, config) -> assertThat(LoginTable.config(state, mountId)).contains(config));
    assertThat(Tables.rows(rows, "!role|")).as("roles").hasSameSizeAs(roles);
    assertThat(Tables.rows(rows, "!role-id|").size())
        .as("role IDs")
        .isEqualTo(roles.values().stream().filter(role -> roleId(role).isPresent()).count());

    groups.forEach(
        (role, group) ->
            secretIds.forEach(
                (key, secretId) ->
                    assertThat(SecretIdTable.find(state, role.mountId(), role.name(), key.digest()))
                        .isEqualTo(
                            Optional.ofNullable(
                                secretIds.get(new StorageKey(group, key.digest()))))));
    assertThat(Tables.rows(rows, "!secret-id|")).as("secret IDs").hasSize(secretIds.size());
    assertThat(Tables.rows(rows, "!secret-id-expiry|").size())
        .as("expiring secret IDs")
        .isEqualTo(secretIds.values().stream().filter(secretId -> secretId.ttl() > 0).count());
    assertThat(SecretIdChange.Sweep.next(state, 20).isEmpty())
        .as("nothing to sweep")
        .isEqualTo(secretIds.keySet().stream().allMatch(key -> isValid(key, 20)));
  }
}
