// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.domain.fault.Sentinel;
import java.util.Map;

/** Adds the relevant options to an error's remedy, which is shared with clients that have none. */
public final class OptionHints {
  private static final Map<Sentinel, String> HINTS =
      Map.of(
          Sentinel.NOT_AUTHENTICATED,
          "If you are not logged in, run `pawl login`.",
          Sentinel.TOKEN_UNKNOWN,
          "To log in, run `pawl login`, and unset PAWL_TOKEN if it is set.",
          Sentinel.TLS_REQUIRED,
          "Check --tls-ca, --tls-cert and --tls-key, or PAWL_TLS_*. On a trusted network, pass --insecure.",
          Sentinel.RECOVERY_UNSAFE,
          "To force it, add --force.",
          Sentinel.CONDITION_REQUIRED,
          "On the command line, pass --if-version.",
          Sentinel.DISK_SPACE_LOW,
          "See `pawl delete --history`, and `pawl serve --reserve` for the threshold.",
          Sentinel.CHANGES_FORGOTTEN,
          "To do so, omit --from.");

  private OptionHints() {}

  /** Returns a message that ends with the sentinel's remedy, followed by any hint. */
  public static String append(String message, Sentinel sentinel) {
    String hint = HINTS.get(sentinel);
    return hint == null ? message : message + " " + hint;
  }
}
