// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteReader;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.LoginMethod;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.server.state.Sweepable;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.token.CredentialOwner;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The stored form of the AppRole login method, and its secret IDs. */
public final class AppRoleSlice extends LoginMethod implements Sweepable, CredentialOwner {
  public AppRoleSlice() {
    super(AppRoleBinding.METHOD, AppRoleBinding::read, AppRoleSlice::rejectConfig);
  }

  private static LoginConfig rejectConfig(ByteReader in) {
    throw new IllegalArgumentException("AppRole has no configuration.");
  }

  @Override
  public void declare(Schema schema) {
    schema.command(SecretIdChange.OPCODE, SecretIdChange::read);
    schema.tables(TableSpec.Content.CREDENTIALS, SecretIdTable.tables());
    schema.refusals(AppRoleRefusal.values());
  }

  @Override
  public void roleRemoved(CommandTransaction tx, long mountId, RoleName role) {
    SecretIdTable.drop(tx, mountId, role);
  }

  @Override
  public Optional<Command> nextSweep(State state, long now) {
    return SecretIdChange.Sweep.next(state, now).map(Command.class::cast);
  }

  @Override
  public Stream<String> createdBy(State state, Predicate<List<String>> creators, long now) {
    return MountTable.all(state).stream()
        .filter(mount -> mount.type().equals(AppRoleBinding.METHOD))
        .flatMap(mount -> createdBy(state, creators, now, mount));
  }

  private static Stream<String> createdBy(
      State state, Predicate<List<String>> creators, long now, Mount mount) {
    return LoginTable.roleNames(state, mount.id())
        .flatMap(
            role ->
                SecretIdTable.all(state, mount.id(), new RoleName(role))
                    .filter(it -> it.isValidAt(now) && creators.test(it.creators()))
                    .map(it -> "%s of %s%s".formatted(it, mount.path(), role)));
  }
}
