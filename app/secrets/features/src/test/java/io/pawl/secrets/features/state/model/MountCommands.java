// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.machine.Command;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to mounts. */
final class MountCommands {
  private MountCommands() {}

  static Arbitrary<Template<Command>> changes() {
    // Some paths contain others, and one is only a prefix of another's name.
    Arbitrary<String> paths = Arbitraries.of("secret/", "secret/a/", "a/", "a/b/", "a/c/", "ab/");
    Arbitrary<Mount> mounts =
        combine(paths, Arbitraries.of(KvMounts.V1, KvMounts.V2), Arbitraries.of(0L, 3L))
            .as(
                (path, type, number) ->
                    new Mount(
                        path,
                        0,
                        type,
                        new Mount.Settings("", number, 0, new ValueSettings(number, false, 0))));
    return frequencyOf(
        Tuple.of(3, mounts.map(mount -> Template.<Command>constant(new MountChange.Add(mount)))),
        Tuple.of(3, mounts.map(MountCommands::tune)),
        Tuple.of(1, mounts.map(MountCommands::tuneTokenMethod)),
        Tuple.of(2, paths.map(path -> Template.<Command>constant(new MountChange.Remove(path)))),
        Tuple.of(3, Arbitraries.of(0, 1, 9).map(MountCommands::sweep)));
  }

  /** Removes the default mount and sweeps a value. Random changes rarely get that far. */
  static List<Template<Command>> removal() {
    return List.of(Template.constant(new MountChange.Remove(KvMounts.DEFAULT.path())), sweep(1));
  }

  private static Template<Command> tune(Mount tuned) {
    return model -> {
      long id = model.mounts.get(tuned.path()).map(Mount::id).orElse(0L);
      return new MountChange.Tune(new Mount(tuned.path(), id, tuned.type(), tuned.settings()));
    };
  }

  private static Template<Command> tuneTokenMethod(Mount example) {
    return Template.constant(
        new MountChange.Tune(new Mount(TokenMount.PATH, 0, MountType.TOKEN, example.settings())));
  }

  /** If no mount has been removed, this sweeps the default one, which must have no effect. */
  private static Template<Command> sweep(int limit) {
    return model -> {
      long mount = model.mounts.firstUnswept().orElse(0L);
      return new MountChange.Sweep(mount, model.values.keysOf(mount).limit(limit).toList());
    };
  }
}
