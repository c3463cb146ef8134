// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenService.Lease;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of the valid tokens.
 *
 * @param next the digest after which the listing continues
 */
public record TokenListing(List<Entry> tokens, Optional<Bytes> next) {
  /** Vault's listing is not paginated, so it is refused beyond this many stored tokens. */
  public static final int MAX_LISTED_ACCESSORS = 5000;

  /** A token, and its {@linkplain TokenTable#effectiveExpiry effective expiry}. */
  public record Entry(Lease lease, Optional<Long> expiry) {}

  /** Lists the valid tokens whose digests follow {@code after}. */
  public static Operation<TokenListing> page(Bytes after) {
    return listing(context -> page(after, context.now(), context));
  }

  /** Lists the accessors of all valid tokens. */
  public static Operation<List<String>> accessors() {
    return listing(context -> accessors(context.state(), context.now()));
  }

  private static <T> Operation<T> listing(Function<Context, T> scan) {
    String path = TokenMount.PATH + "accessors/";
    return Operation.read(
            "token.list",
            Permission.on(path, Capability.LIST),
            context -> context.blocking(() -> scan.apply(context)))
        .requiring(Permission.on(path, Capability.SUDO))
        .evenIfAuditFails();
  }

  private static List<String> accessors(State state, long now) {
    List<Optional<String>> stored =
        TokenTable.all(state)
            .limit(MAX_LISTED_ACCESSORS + 1)
            .map(
                token ->
                    Optional.of(token.accessor())
                        .filter(id -> TokenTable.isUsable(state, token, now)))
            .toList();
    if (stored.size() > MAX_LISTED_ACCESSORS) {
      throw ApiError.DIRECTORY_TOO_LARGE.fault(
          "There are more than %s tokens.", MAX_LISTED_ACCESSORS);
    }
    return stored.stream().flatMap(Optional::stream).toList();
  }

  private static TokenListing page(Bytes after, long now, Context context) {
    StatePage<Token> page = TokenTable.list(context.state(), after, StatePage.MAX_ITEMS);
    return new TokenListing(
        page.items().stream()
            .filter(token -> TokenTable.isUsable(context.state(), token, now))
            .map(
                token ->
                    new Entry(
                        Lease.of(token, now, context),
                        TokenTable.effectiveExpiry(context.state(), token)))
            .toList(),
        page.next(Token::digest));
  }
}
