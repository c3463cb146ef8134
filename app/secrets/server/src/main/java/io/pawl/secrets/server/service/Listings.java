// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service;

import io.pawl.domain.machine.State;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds unpaginated listings for Vault's API, which hold all their names in memory. */
public final class Listings {
  private Listings() {}

  /** A read that requires {@code list} on a directory, and charges the request for each name. */
  public static Operation<List<String>> of(
      String operation, String directory, Function<State, Stream<String>> names) {
    return Operation.read(
        operation,
        Permission.on(directory, Capability.LIST),
        context -> context.blocking(() -> collect(names.apply(context.state()), context)));
  }

  private static List<String> collect(Stream<String> names, Context context) {
    List<String> collected = new ArrayList<>();
    names.forEachOrdered(
        name -> {
          context.reserve(64 + 4L * name.length());
          collected.add(name);
        });
    return collected;
  }
}
