// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;

/** A server's state machine in memory, with factories for tokens. */
public final class TestState extends InMemoryMachine {
  /** An empty state with only the server's own slices. */
  public TestState() {
    this(Server.catalogOf(List.of()));
  }

  public TestState(Catalog catalog) {
    super(catalog);
  }

  /** Returns a bootstrapped state at revision 1. */
  public static TestState bootstrapped(Catalog catalog) {
    TestState state = new TestState(catalog);
    state.execute(KeyFixtures.bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT));
    return state;
  }

  /** A token of the principal {@code app}, created at time 0. A TTL of 0 never ends. */
  public static Token token(int serial, long ttl, Optional<Token> parent) {
    TokenSpec spec = TokenSpec.of(Identity.named("app", false), ttl);
    return Token.issue(Token.digestOf("secret " + serial), spec, parent.map(Token::digest), 0);
  }

  public static Command create(Token token) {
    return new TokenChange.Create(token);
  }
}
