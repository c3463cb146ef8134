// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Create, list and revoke bearer tokens, an alternative to client certificates.",
      "pawl reads its token from $PAWL_TOKEN. HTTP clients send it in the Authorization header."
    },
    footer = "pawl token create billing --ttl 30d",
    subcommands = {
      TokenCommands.Create.class,
      TokenCommands.ListTokens.class,
      TokenCommands.Revoke.class
    })
final class TokenCommands extends PawlCommand {

  /** A newly created token, including its secret. */
  record CreatedToken(String token, String id, String name) {
    @Override
    public String toString() {
      return token;
    }
  }

  @Command(
      name = "create",
      description = "Create a token and print it. The token cannot be retrieved later.",
      footer = "pawl token create billing --ttl 30d")
  static final class Create extends SecretStoreCommand {
    @Parameters(
        paramLabel = "APPLICATION",
        description = "Name of the application, which is created if it does not exist.")
    private String principal = "";

    @Option(
        names = "--ttl",
        paramLabel = "DURATION",
        description = "Time to live, such as 15m, 12h or 30d. Default: the token never expires.")
    private @Nullable String ttl;

    @Option(names = "--operator", description = "Give the token full administrative access.")
    private boolean operator;

    @Option(
        names = "--policy",
        split = ",",
        paramLabel = "POLICY",
        description =
            "Give the token this policy, in addition to the principal's rules. Repeatable.")
    private List<String> policies = new ArrayList<>();

    @Override
    protected void checkUsage() {
      if (operator && !policies.isEmpty()) {
        throw usageError("Specify either --operator or --policy.");
      }
    }

    @Override
    protected Stream<CreatedToken> run(PawlClient pawl, Console console) {
      Optional<Duration> lifetime =
          parseArgument(() -> Optional.ofNullable(ttl).map(TimeArguments::parseDuration));
      AccessApi.CreateTokenResponse created =
          pawl.access().createToken(principal, operator, lifetime, policies.toArray(String[]::new));
      created.warnings().orElse(List.of()).forEach(console::warn);
      if (lifetime.isEmpty() && !policies.isEmpty()) {
        // In Vault, such a token has a default TTL.
        console.warn("The token never expires. To create one that does, pass --ttl.");
      }
      return Stream.of(new CreatedToken(created.token(), created.id(), principal));
    }
  }

  @Command(
      name = "list",
      description = "List the valid tokens, without their secrets.",
      footer = "pawl token list dana")
  static final class ListTokens extends SecretStoreCommand {

    @Parameters(
        arity = "0..1",
        paramLabel = "NAME",
        description =
            "Show only tokens whose principal or display name contains NAME, ignoring case.")
    private String name = "";

    private record TokenList(List<AccessApi.TokenInfo> tokens) {
      @Override
      public String toString() {
        return TextTable.format(
            "ID, PRINCIPAL, POLICIES, CREATED, EXPIRES, DISPLAY NAME",
            tokens,
            token ->
                Arrays.asList(
                    token.id(),
                    token.name(),
                    policiesOf(token),
                    format(token.created()),
                    token.expires().map(TokenList::format).orElse("never"),
                    displayNameOf(token)));
      }

      private static String policiesOf(AccessApi.TokenInfo token) {
        return Stream.concat(
                token.policies().stream(),
                token.groupPolicies().orElse(List.of()).stream().map(it -> it + "(group)"))
            .collect(Collectors.joining(","));
      }

      /** Starts with the person, who chooses the rest for a token that they create. */
      private static String displayNameOf(AccessApi.TokenInfo token) {
        return Stream.concat(token.person().stream(), Stream.of(token.displayName()))
            .distinct()
            .collect(Collectors.joining(": "));
      }

      private static String format(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
      }
    }

    @Override
    protected Stream<TokenList> run(PawlClient pawl, Console console) {
      return Stream.of(
          new TokenList(pawl.access().tokens().stream().filter(this::matches).toList()));
    }

    private boolean matches(AccessApi.TokenInfo token) {
      return Stream.of(token.name(), TokenList.displayNameOf(token))
          .anyMatch(
              label -> label.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT)));
    }
  }

  @Command(
      name = "revoke",
      description =
          "Revoke a token and its child tokens. Takes effect immediately, even on open connections.",
      footer = "pawl token revoke 5f1c09ab3e7d2046c1b98a5f")
  static final class Revoke extends SecretStoreCommand {
    @Parameters(paramLabel = "ID", description = "Token ID, as shown by `pawl token list`.")
    private String id = "";

    private record Revoked(String id) {
      @Override
      public String toString() {
        return "revoked: " + id;
      }
    }

    @Override
    protected Stream<Revoked> run(PawlClient pawl, Console console) {
      pawl.access().revokeToken(id);
      return Stream.of(new Revoked(id));
    }
  }
}
