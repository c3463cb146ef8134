// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.Call;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.api.SecretPath;
import java.util.Map;

/** Builds the requests of the secret store's two APIs. */
final class Calls {
  private Calls() {}

  /** A request to Vault's API. The {@code Accept} header makes Pawl report an error's sentinel. */
  static Call vault(String method, String target, Bytes body) {
    return new Call(
        method, target, body, Map.of("X-Vault-Request", "true", "Accept", Problem.MEDIA_TYPE));
  }

  /** A {@code POST} to Vault's API, at a path that is relative to {@code /v1/}. */
  static Call vaultPost(String path, Map<?, ?> fields) {
    return vault("POST", Call.path("/v1", path), Bytes.utf8(Json.write(fields)));
  }

  /** The target of a value. It has a query, to which parameters can be appended. */
  static String valueTarget(SecretPath path) {
    return inMountOf(path, Call.path("/v1/values", path.rest()));
  }

  /** Like {@link #valueTarget}, for an endpoint that takes a prefix. */
  static String prefixTarget(String endpoint, SecretPath prefix) {
    return inMountOf(prefix, endpoint) + "&prefix=" + Call.encodeQuery(prefix.rest());
  }

  static String inMountOf(SecretPath path, String endpoint) {
    return endpoint + "?mount=" + Call.encodeQuery(path.root());
  }

  /** Makes a write of a value conditional. */
  static Call onlyIf(Condition condition, Call write) {
    if (condition.equals(Condition.NONE)) {
      return write;
    }
    return condition.equals(Condition.ABSENT)
        ? write.with("If-None-Match", "*")
        : write.with("If-Match", "\"" + condition.revision() + "\"");
  }
}
