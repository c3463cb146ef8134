// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.PolicyChange;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Generates the premises of guards, and specifies when they hold. Policies stand for all rows. */
final class Premises {
  private static final String POLICIES = "!policy|";

  /** The opcode and the version, after which a command has the policy as it is stored. */
  private static final int COMMAND_HEADER = 2;

  private Premises() {}

  /** Most are true when they are generated. A retry presents them again after later changes. */
  static Arbitrary<Template<Premise>> any() {
    Arbitrary<String> names = Arbitraries.of("app", "principal:alice", "default");
    Arbitrary<Template<Premise>> current = names.map(name -> model -> policy(name, model));
    Arbitrary<Template<Premise>> absent =
        names.map(name -> Template.constant(Premise.Row.of(key(name), Optional.empty())));
    Arbitrary<Template<Premise>> mounted =
        combine(Arbitraries.of("secret/", "a/"), Arbitraries.of(KvMounts.V1, KvMounts.V2))
            .as(
                (path, type) ->
                    model ->
                        new Premise.Mounted(
                            path, model.mounts.get(path).map(Mount::id).orElse(0L), type));
    return Arbitraries.oneOf(List.of(current, absent, mounted));
  }

  static boolean allHold(List<Premise> premises, Model model) {
    if (!premises.stream().allMatch(premise -> holds(premise, model))) {
      Coverage.record(Scenario.STALE_PREMISE);
      return false;
    }
    premises.forEach(premise -> Coverage.record(premise.getClass()));
    return true;
  }

  private static boolean holds(Premise premise, Model model) {
    if (premise instanceof Premise.Row row) {
      return row.equals(
          policy(row.key().suffix(POLICIES.length()).decodeUtf8().orElseThrow(), model));
    } else if (premise instanceof Premise.Mounted mounted) {
      return model
          .mounts
          .get(mounted.path())
          .filter(mount -> mount.id() == mounted.id() && mount.type().equals(mounted.type()))
          .isPresent();
    }
    throw new AssertionError("Add a rule to the model for " + premise.getClass());
  }

  private static Premise policy(String name, Model model) {
    return Premise.Row.of(
        key(name),
        model
            .policies
            .stored(name)
            .map(it -> new PolicyChange.Put(it).encode().suffix(COMMAND_HEADER)));
  }

  private static Bytes key(String policy) {
    return Bytes.utf8(POLICIES + policy);
  }
}
