// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.wire.Decoded;
import io.pawl.secrets.server.service.access.ReservedPaths;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mounts of a type that the server has never heard of. */
final class AccessSliceTest {
  private static final MountType TYPE = MountType.engine(99, "pki");

  private final Catalog catalog = catalogWith(TYPE);

  private record Engine(List<MountType> mountTypes) implements Slice, Mountable {
    @Override
    public void declare(Schema schema) {}
  }

  @Test
  void a_slice_can_add_a_type() {
    StateMachine machine = new StateMachine(catalog.state(OrderedBytes.EMPTY));

    machine.apply(new Proposal(new RequestId(0, 0, 1), add("pki/"))).orThrow();

    assertThat(MountTable.get(machine.state(), "pki/").map(Mount::type)).contains(TYPE);
  }

  @Test
  void a_mount_stays_decodable_if_its_path_is_reserved_later() {
    Command add = add("backup/");

    assertThat(ReservedPaths.isNative("backup/")).isTrue();
    assertThat(catalog.decodeCommand(add.encode()).orElseThrow()).isEqualTo(add);
  }

  @Test
  void a_mount_of_an_unknown_type_is_malformed() {
    assertThat(catalogWith().decodeCommand(add("pki/").encode()))
        .isInstanceOf(Decoded.Malformed.class);
  }

  @Test
  void a_sweep_cannot_name_a_row_that_belongs_to_no_mount() {
    Command sweep = new MountChange.Sweep(1, List.of(State.APPLIED));

    assertThat(catalog.decodeCommand(sweep.encode())).isInstanceOf(Decoded.Malformed.class);
  }

  @ParameterizedTest
  @CsvSource({"99, ssh", "98, pki"})
  void two_types_cannot_share_a_code_or_a_name(int code, String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> catalogWith(TYPE, MountType.engine(code, name)))
        .withMessageContaining("used twice");
  }

  @Test
  void only_commands_that_withdraw_access_are_revocations() {
    Token token = TestState.token(0, 0, Optional.empty());

    assertThat(
            List.of(
                new TokenChange.Revoke(token.digest()),
                new PolicyChange.Put(
                    Policy.of(PolicyName.ownedBy("app"), List.of(Policy.DENY_ALL))),
                new PolicyChange.Delete(new PolicyName("app"))))
        .allMatch(AccessSliceTest::isRevocation);
    assertThat(List.of(TestState.create(token), new PolicyChange.Put(Policy.DEFAULT)))
        .noneMatch(AccessSliceTest::isRevocation);
  }

  private static boolean isRevocation(Command command) {
    return command.priority().bypassesFullQueue();
  }

  private static Catalog catalogWith(MountType... types) {
    return new Catalog(List.of(new AccessSlice(), new Engine(List.of(types))));
  }

  private static Command add(String path) {
    return new MountChange.Add(new Mount(path, 0, TYPE, Mount.Settings.UNSET));
  }
}
