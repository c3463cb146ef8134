// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.state.LoginFixtures.MOUNT;
import static io.pawl.secrets.features.state.LoginFixtures.WEB;
import static io.pawl.secrets.features.state.LoginFixtures.addMount;
import static io.pawl.secrets.features.state.LoginFixtures.configure;
import static io.pawl.secrets.features.state.LoginFixtures.createSecretId;
import static io.pawl.secrets.features.state.LoginFixtures.putRole;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.approle.state.SecretIdTable;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.MountChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the model does not reach: several pages of secret IDs, and the removal of their mount. */
class LoginTableTest {
  private static final Catalog CATALOG = Server.catalogOf(List.of(KV, LOGIN, APPROLE, JWT));
  private static final int SECRET_IDS = StatePage.MAX_ITEMS + 1;

  private final TestState state = new TestState(CATALOG);

  LoginTableTest() {
    Stream.of(addMount(), putRole("web"), configure()).forEach(this::execute);
    IntStream.range(0, SECRET_IDS).forEach(i -> execute(createSecretId("secret " + i, i % 2)));
  }

  private void execute(Command command) {
    state.execute(command).orThrow();
  }

  private Optional<Command> nextSweep() {
    State view = state.view();
    return Optional.<Command>empty()
        .or(() -> MountChange.Sweep.next(view))
        .or(() -> SecretIdChange.Sweep.next(view, 0));
  }

  @Test
  void a_listing_has_each_accessor_once() {
    assertThat(SecretIdTable.accessors(state.view(), MOUNT.id(), WEB))
        .hasSize(SECRET_IDS)
        .doesNotHaveDuplicates();
  }

  @Test
  void sweeps_leave_no_row_of_a_removed_mount() {
    execute(new MountChange.Remove(MOUNT.path()));

    Stream.generate(this::nextSweep).limit(10).flatMap(Optional::stream).forEach(this::execute);

    assertThat(nextSweep()).isEmpty();
    assertThat(List.of("!role", "!login-config", "!login-bytes", "!secret-id"))
        .allSatisfy(table -> assertThat(state.rows(table)).isEmpty());
  }
}
