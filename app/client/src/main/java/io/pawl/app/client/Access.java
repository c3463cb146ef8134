// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.app.client.Exchange.Call;
import io.pawl.domain.access.Rule.Right;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Manages a cluster's tokens and access rules. All methods require operator permissions. */
public final class Access {
  private static final String TOKENS = "/v1/tokens";
  private static final String RULES = "/v1/access";

  private final PawlClient pawl;

  Access(PawlClient pawl) {
    this.pawl = pawl;
  }

  /**
   * Creates a token. The cluster stores only its hash, so the secret cannot be retrieved later.
   *
   * @param name the principal that the token authenticates
   * @param operator whether the token grants all permissions
   * @param life the TTL; empty if the token never expires
   */
  public Api.CreatedToken createToken(String name, boolean operator, Optional<Duration> life) {
    Api.NewToken wanted = new Api.NewToken(name, operator, life.map(Duration::toSeconds));
    return pawl.read(Api.CreatedToken.class, Call.of("POST", TOKENS, wanted));
  }

  /** Lists all tokens, without their secrets. */
  public List<Api.Token> tokens() {
    return pawl.read(Api.Tokens.class, Call.of("GET", TOKENS)).tokens();
  }

  /** Revokes a token, effective immediately. */
  public void revoke(String id) {
    change(Call.of("DELETE", Call.path(TOKENS, id)));
  }

  /** Grants a principal a permission on all values under a prefix. */
  public void allow(String name, Right right, String prefix) {
    change(Call.of("POST", Call.path(RULES, name), new Api.Rule(right, prefix)));
  }

  /** Removes a principal's rules for exactly this prefix. */
  public void remove(String name, String prefix) {
    change(Call.of("DELETE", Call.path(RULES, name) + "?prefix=" + Call.query(prefix)));
  }

  /** Lifts a {@link #deny denial}, restoring the principal's access to its own prefix. */
  public void restore(String name) {
    change(Call.of("POST", Call.path(RULES, name) + "?restore=true"));
  }

  /** Revokes all of a principal's permissions, effective immediately. */
  public void deny(String name) {
    change(Call.of("DELETE", Call.path(RULES, name)));
  }

  /** Lists the rules of every principal that has any. */
  public List<Api.Rights> rules() {
    return pawl.read(Api.Access.class, Call.of("GET", RULES)).names();
  }

  private void change(Call call) {
    var unused = pawl.read(Api.Changed.class, call);
  }
}
