// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Set;

/**
 * The paths at which nothing can be mounted. Only requests are checked against them, so reserving
 * another path does not make a stored mount undecodable.
 */
public final class ReservedPaths {

  /** The first segments of the native API's paths. */
  private static final Set<String> NATIVE =
      Set.of(
          "access",
          "backup",
          "changes",
          "cluster",
          "compaction",
          "digest",
          "keys",
          "members",
          "revision",
          "snapshot",
          "status",
          "tokens",
          "transactions",
          "values",
          "writers");

  /** Served by Pawl itself, or kept free because Vault's clients give them a meaning. */
  private static final Set<String> BUILT_IN =
      Set.of("sys/", "auth/token/", "auth/cert/", "cubbyhole/", "identity/");

  private ReservedPaths() {}

  /** Whether a path below {@code /v1/} belongs to the native API, so that no mount can have it. */
  public static boolean isNative(String path) {
    int slash = path.indexOf('/');
    return NATIVE.contains(slash < 0 ? path : path.substring(0, slash));
  }

  static void checkAvailable(String path) {
    checkArgument(
        !isNative(path) && BUILT_IN.stream().noneMatch(path::startsWith),
        "path is already in use at %s: Pawl reserves it.",
        path);
  }
}
