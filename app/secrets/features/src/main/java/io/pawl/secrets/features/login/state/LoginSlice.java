// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountData;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.RoleOwner;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The roles and configurations of every {@link LoginMethod}. */
public final class LoginSlice implements Slice, Rules.Owner, RoleOwner, MountData.Owner {
  @Override
  public void declare(Schema schema) {
    schema.command(LoginChange.OPCODE, in -> LoginChange.read(in, schema.slices()));
    schema.tables(LoginTable.tables(schema.slices()));
    schema.refusals(LoginRefusal.values());
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return List.of(
        LoginTable.ROLES,
        LoginTable.ALIASES,
        LoginTable.CONFIGS,
        LoginTable.DELEGATED,
        LoginTable.WRITTEN);
  }

  @Override
  public Optional<Identity> identityOf(State state, TokenSpec.Login login) {
    return role(state, login).map(role -> role.identity(login));
  }

  @Override
  public Optional<TokenSpec> tokenSpecOf(State state, TokenSpec.Login login) {
    return MountTable.get(state, login.mountPath())
        .flatMap(
            mount ->
                role(state, login)
                    .map(
                        role ->
                            role.tokenSpec(
                                mount, role.identity(login), "", ImmutableSortedMap.of())));
  }

  @Override
  public Stream<TokenSpec.Login> rolesOf(State state, Mount method) {
    return LoginTable.roleNames(state, method.id())
        .map(name -> new TokenSpec.Login(method.path(), method.id(), name));
  }

  @Override
  public boolean admitsPeople(State state, TokenSpec.Login login) {
    return role(state, login).filter(role -> role.binding().admitsPeople()).isPresent();
  }

  /** The name must be spelled as in the role's principal. */
  private static Optional<Role> role(State state, TokenSpec.Login login) {
    return RoleName.tryParse(login.role())
        .filter(name -> name.value().equals(login.role()))
        .flatMap(name -> LoginTable.role(state, login.mountId(), name));
  }

  @Override
  public boolean isDelegated(State state, long mountId) {
    return LoginTable.isDelegated(state, mountId);
  }

  @Override
  public List<MountData> mountData() {
    return List.of(
        new MountData(LoginTable.ROLES, LoginTable::purgeRole),
        new MountData(LoginTable.CONFIGS, LoginTable::purgeConfig),
        new MountData(LoginTable.DELEGATED, CommandTransaction::remove));
  }
}
