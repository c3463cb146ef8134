// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that change the access of one principal. */
final class PrincipalCommands {
  private PrincipalCommands() {}

  /**
   * What a command has done.
   *
   * @param effect completes a sentence about the principal
   * @param tokens the number of valid tokens that are affected
   */
  private record Changed(
      AccessApi.Kind kind,
      String principal,
      Optional<String> person,
      String effect,
      long tokens,
      List<String> uncovered)
      implements ExitCode.Source {
    @Override
    public String toString() {
      String others =
          Principal.isAvailable(principal) ? "any certificate with its name" : "new logins";
      String summary =
          "%s %s\nThis affects %s %s%s."
              .formatted(
                  kind.describe(principal, person),
                  effect,
                  tokens,
                  tokens == 1 ? "token" : "tokens",
                  principal.startsWith(TokenMount.PATH) ? "" : ", and " + others);
      return uncovered.isEmpty()
          ? summary
          : "%s\nThese credentials, which it created or which have its grants or its name, still work:\n  %s\nRevoke those that it may hold, or deny their principals."
              .formatted(summary, String.join("\n  ", uncovered));
    }

    @Override
    public int getExitCode() {
      return (uncovered.isEmpty() ? ExitCode.OK : ExitCode.REFUSED).code();
    }
  }

  abstract static class PrincipalCommand extends SecretStoreCommand {
    @Parameters(
        index = "0",
        paramLabel = "PRINCIPAL",
        description =
            "Name from `pawl access list`. Name a new application or certificate as app:NAME, and a person who has never signed in as auth/METHOD/sub:SUBJECT.")
    String principal = "";

    static Stream<? extends Record> report(
        AccessApi.Changed change, String effect, Console console) {
      change.warnings().orElse(List.of()).forEach(console::warn);
      return Stream.of(
          new Changed(
              change.kind(),
              change.principal(),
              change.person(),
              effect,
              change.tokens(),
              change.uncovered().orElse(List.of())));
    }
  }

  @Command(
      description = {
        "Grant a person or an application read or write access to the values under a prefix.",
        "The grant takes effect immediately, and is refused if it would take any access away. Name a person by their subject, because a display name can be chosen."
      },
      footer = "pawl allow billing read secret/app/shared/")
  static final class Allow extends PrincipalCommand {
    @Parameters(
        index = "1",
        arity = "0..1",
        hideParamSyntax = true,
        paramLabel = "read|write",
        description = "Access to grant. Write access includes read access.")
    private @Nullable Level level;

    @Parameters(
        index = "2",
        arity = "0..1",
        hideParamSyntax = true,
        paramLabel = "PREFIX",
        description =
            "Prefix of the paths, starting with their mount. Without a trailing slash, secret/app also matches secret/apple.")
    private @Nullable String prefix;

    @Override
    protected Stream<? extends Record> run(PawlClient pawl, Console console) {
      if (level == null) {
        throw usageError(
            "Missing read|write and PREFIX. To lift a denial, run `pawl readmit %s`."
                .formatted(principal));
      }
      if (prefix == null) {
        throw usageError(
            "Missing PREFIX. Specify which values %s may %s.".formatted(principal, level));
      }
      AccessApi.Changed change = pawl.access().allow(principal, level, prefix);
      AccessCommands.warnIfFromPolicy(
          prefix, "Unlike a policy, a prefix needs no data/ and no *.", console);
      return report(change, "may %s %s".formatted(level, prefix), console);
    }
  }

  @Command(
      description = {
        "Remove a grant that `pawl allow` has added.",
        "The change takes effect immediately, and is refused if it would add any access. It warns if another rule still gives access to the prefix."
      },
      footer = "pawl disallow billing secret/app/shared/")
  static final class Disallow extends PrincipalCommand {
    @Parameters(
        index = "1",
        paramLabel = "PREFIX",
        description = "Prefix of the grant, as shown by `pawl access list`.")
    private String prefix = "";

    @Override
    protected Stream<? extends Record> run(PawlClient pawl, Console console) {
      return report(
          pawl.access().disallow(principal, prefix), "no longer has a grant on " + prefix, console);
    }
  }

  @Command(
      description = {
        "Lock a person, an application or a role out.",
        "Its logins, tokens and certificates stop working immediately, even on open connections, and even if it is an operator."
            + " If credentials that it created still work, or if another principal has the same short name, this lists them, and exits with code 11."
      },
      footer = "pawl deny oidc-dana")
  static final class Deny extends PrincipalCommand {
    @Option(
        names = "--new",
        description =
            "Deny a certificate or a person that the cluster does not know yet. Without this option, an unknown name is an error.")
    private boolean isNew;

    @Override
    protected Stream<? extends Record> run(PawlClient pawl, Console console) {
      AccessApi.Changed denial =
          isNew ? pawl.access().denyNew(principal) : pawl.access().deny(principal);
      return report(denial, "is denied", console);
    }
  }

  @Command(
      description = {
        "Lift a `pawl deny`.",
        "The principal's grants work again, and so do its certificates and every token that is still valid."
      },
      footer = "pawl readmit app:billing")
  static final class Readmit extends PrincipalCommand {
    @Override
    protected Stream<? extends Record> run(PawlClient pawl, Console console) {
      return report(pawl.access().readmit(principal), "is readmitted", console);
    }
  }
}
