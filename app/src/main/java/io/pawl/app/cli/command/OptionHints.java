// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;
import io.pawl.operator.OperatorError;

import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.KvError;
import java.util.Map;

/** Adds command-line hints to an error's remedy, which clients of the API get too. */
public final class OptionHints {
  private static final Map<Sentinel, String> HINTS =
      Map.of(
          ApiError.NOT_AUTHENTICATED,
          "If you are not logged in, run `pawl login`.",
          AccessError.TOKEN_UNKNOWN,
          "To log in, run `pawl login`, and unset PAWL_TOKEN if it is set.",
          RequestError.TLS_REQUIRED,
          "Check --tls-ca, --tls-cert and --tls-key, or PAWL_TLS_*. On a trusted network, pass --insecure.",
          OperatorError.TLS_FAILED,
          "Check --addr, --tls-ca (such as members-ca.pem) and --tls-cert.",
          KvError.CONDITION_REQUIRED,
          "On the command line, pass --if-version.",
          StoreError.DISK_SPACE_LOW,
          "In the secret store, see `pawl delete --history`, and `pawl serve --reserve` for the threshold.",
          KvError.CHANGES_FORGOTTEN,
          "To do so, omit --from.");

  private OptionHints() {}

  /** Returns a message that ends with the sentinel's remedy, followed by any hint. */
  public static String append(String message, Sentinel sentinel) {
    String hint = HINTS.get(sentinel);
    return hint == null ? message : message + " " + hint;
  }
}
