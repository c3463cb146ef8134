// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import io.pawl.app.http.Response;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The wrapper of every successful response. Vault's clients require even its empty fields. */
record VaultResponse(
    String requestId,
    String leaseId,
    boolean renewable,
    long leaseDuration,
    @Nullable Object data,
    @Nullable Object wrapInfo,
    @Nullable Object warnings,
    @Nullable Object auth,
    String mountType) {

  static Response data(Object data) {
    return of(200, data, null);
  }

  static Response of(int status, @Nullable Object data, @Nullable Object auth) {
    String id = UUID.randomUUID().toString();
    return Response.json(status, new VaultResponse(id, "", false, 0, data, null, null, auth, "kv"));
  }

  /** Omits everything that may be secret. */
  @Override
  public String toString() {
    return "response " + requestId;
  }
}
