// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import java.util.Optional;

/**
 * What the cluster remembers about a person, whether or not they are signed in (ADR 0094). It lets
 * an operator find them, and never authorizes a request.
 *
 * <pre>
 * record       display_name | has_last_login u8 | [last_login]
 * last_login   at_ms u64 | login | has_groups u8 | [groups] | was_operator u8
 * </pre>
 *
 * @param lastLogin empty if only a derived token was left at the upgrade to cluster version 4
 */
public record PersonRecord(String principal, String displayName, Optional<LastLogin> lastLogin) {
  /**
   * What a login has established.
   *
   * @param at in Unix milliseconds
   */
  public record LastLogin(
      long at, TokenSpec.Login role, Optional<Memberships> groups, boolean wasOperator) {
    private ByteWriter writeTo(ByteWriter out) {
      return TokenCodec.write(out.u64(at), role)
          .optional(groups, it -> it.writeTo(out))
          .flag(wasOperator);
    }

    private static LastLogin read(ByteReader in) {
      return new LastLogin(
          in.u64("at_ms"),
          TokenCodec.readLogin(in),
          in.optional("has_groups", Memberships::read),
          in.flag("was_operator"));
    }
  }

  /** What a token tells about its person, if it acts for one. */
  static Optional<PersonRecord> of(Token token) {
    return token.identity().person().map(person -> of(token, person));
  }

  private static PersonRecord of(Token token, Person person) {
    Identity identity = token.identity();
    Optional<LastLogin> login =
        token
            .spec()
            .login()
            .map(
                role ->
                    new LastLogin(
                        token.createdAt(), role, identity.memberships(), person.mayOperate()));
    return new PersonRecord(identity.name(), person.displayName(), login);
  }

  /** The last login, unless its method has been removed. A new one may have another provider. */
  public Optional<LastLogin> lastLoginIn(State state) {
    return lastLogin.filter(login -> TokenTable.isEnabled(state, login.role()));
  }

  /** The time of the last login, or 0 if it is unknown. */
  long lastSeen() {
    return lastLogin.map(LastLogin::at).orElse(0L);
  }

  Bytes encode() {
    ByteWriter out = new ByteWriter().string(displayName);
    return out.optional(lastLogin, login -> login.writeTo(out)).toBytes();
  }

  static PersonRecord decode(String principal, Bytes row) {
    return Rows.parse(
        row,
        in ->
            new PersonRecord(
                principal,
                in.string("display_name"),
                in.optional("has_last_login", LastLogin::read)));
  }
}
