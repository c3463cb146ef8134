// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.state.SignOnFixtures.MOUNT;
import static io.pawl.secrets.features.state.SignOnFixtures.alias;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.machine.Command;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.FlowId;
import io.pawl.secrets.features.state.SignOnFixtures;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates the commands that need cluster version 2, from pools so small that many collide. */
final class SignOnCommands {
  private SignOnCommands() {}

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<FlowId> flows = Arbitraries.of(20L, 21L).map(SignOnFixtures::flow);
    // Tokens collide too, so that a refused token must leave its flow incomplete.
    Arbitrary<Integer> tokens = Arbitraries.of(1, 2, 3);
    Arbitrary<Command> constants =
        frequencyOf(
            Tuple.of(1, ids().<Command>map(GroupChange.Delete::new)),
            Tuple.of(1, ids().<Command>map(GroupChange.DeleteAlias::new)),
            Tuple.of(2, flows.list().ofMaxSize(2).<Command>map(FlowChange.Sweep::new)),
            Tuple.of(
                1,
                tokens.map(
                    serial -> TestState.create(SignOnFixtures.token(serial, Optional.empty())))));
    return frequencyOf(
        Tuple.of(4, constants.map(Template::constant)),
        Tuple.of(4, combine(flows, tokens).as(SignOnCommands::complete)),
        Tuple.of(6, groups().list().ofMinSize(1).ofMaxSize(2).map(SignOnCommands::put)),
        Tuple.of(
            1,
            Arbitraries.of(SignOnFixtures.BINDINGS)
                .map(binding -> LoginCommands.bind("web", binding))),
        Tuple.of(
            2,
            combine(Arbitraries.of(SignOnFixtures.CONFIGS), KeyCommands.keyIds())
                .as(LoginCommands::configure)));
  }

  /** Disables the login method, and sweeps its aliases. */
  static List<Template<Command>> removal() {
    return List.of(
        Template.constant(new MountChange.Remove(MOUNT.path())),
        model -> {
          long mount = model.mounts.lastUnswept().orElse(0L);
          return new MountChange.Sweep(mount, model.groups.keysOf(mount));
        });
  }

  /** Adds the login method instead, if it is missing. */
  private static Template<Command> put(List<Template<Group>> groups) {
    return model ->
        model.mounts.get(MOUNT.path()).isEmpty()
            ? new MountChange.Add(MOUNT)
            : new GroupChange.Put(Template.resolveAll(groups, model));
  }

  private static Template<Command> complete(FlowId flow, int token) {
    return model -> SignOnFixtures.complete(flow, token, mountId(model));
  }

  private static long mountId(Model model) {
    return model.mounts.get(MOUNT.path()).map(Mount::id).orElse(0L);
  }

  private static Arbitrary<Template<Group>> groups() {
    Arbitrary<String> names = Arbitraries.of("dev", "devs", "ops");
    return combine(combine(ids(), names).as(SignOnFixtures::group), aliases().optional(0.8))
        .as(
            (group, alias) ->
                model -> alias.map(it -> group.with(it.resolve(model))).orElse(group));
  }

  /** Some belong to another login method, whose names are independent. */
  private static Arbitrary<Template<Group.Alias>> aliases() {
    return combine(ids(), Arbitraries.of("a", "A"), Arbitraries.of(0, 0, 0, 1))
        .as((id, name, offset) -> model -> alias(id, name, mountId(model) + offset));
  }

  private static Arbitrary<String> ids() {
    return Arbitraries.of("1", "2", "3");
  }
}
