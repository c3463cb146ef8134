// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.base.Joiner;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.Level;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.app.client.AccessControl;
import io.pawl.app.client.PawlClient;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.token.Token;
import io.pawl.domain.fault.Fault;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that manage permissions and tokens. */
final class AccessCommands {
  private AccessCommands() {}

  /** A command that changes the rules of a single principal. */
  abstract static class PrincipalCommand extends ClusterCommand {
    @Parameters(
        paramLabel = "PRINCIPAL",
        description = "Name of the principal, as it appears in a client certificate or token.")
    String principal = "";
  }

  @Command(
      description = {
        "Grant a principal read or write access to the values under a prefix.",
        "This adds rules to the principal's own policy, principal:NAME, and takes effect immediately. To lift a"
            + " `pawl deny`, specify only the principal."
      },
      footer = "pawl allow billing read secret/app/shared/")
  static final class Allow extends PrincipalCommand {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "read|write",
        description = "Access to grant. Write access includes read access.")
    private @Nullable Level level;

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "PREFIX",
        description =
            "Prefix of the paths, starting with their mount. Without a trailing slash, secret/app also matches secret/apple.")
    private @Nullable String prefix;

    private record Allowed(String principal, @Nullable Level level, @Nullable String prefix) {
      @Override
      public String toString() {
        return level == null
            ? principal + " is no longer denied"
            : "%s may %s %s".formatted(principal, level, prefix);
      }
    }

    @Override
    protected Stream<Allowed> run(PawlClient pawl, Console console) {
      if (level == null) {
        pawl.access().restore(principal);
      } else if (prefix == null) {
        throw usageError(
            "Missing PREFIX. Specify which values %s may %s.".formatted(principal, level));
      } else {
        pawl.access().allow(principal, level, prefix);
      }
      return Stream.of(new Allowed(principal, level, prefix));
    }
  }

  @Command(
      description = {
        "Revoke all of a principal's permissions, or only its rules for one prefix.",
        "The change takes effect immediately, even on open connections. Without a prefix, it"
            + " overrides all other policies of the principal's tokens and certificates, even root."
      },
      footer = "pawl deny billing secret/app/shared/")
  static final class Deny extends PrincipalCommand {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Remove only the rules for this prefix, as shown by `pawl access`.")
    private @Nullable String prefix;

    @Option(
        names = "--force",
        description =
            "Accept a name that has no rule, token or role, such as that of a client certificate.")
    private boolean force;

    private record Denied(String principal, @Nullable String prefix) {
      @Override
      public String toString() {
        return prefix == null
            ? principal + " no longer has any permissions"
            : "%s no longer has a rule for %s".formatted(principal, prefix);
      }
    }

    @Override
    protected Stream<Denied> run(PawlClient pawl, Console console) {
      if (prefix == null) {
        suspend(pawl.access());
      } else {
        pawl.access().removeRules(principal, prefix);
      }
      return Stream.of(new Denied(principal, prefix));
    }

    private void suspend(AccessControl access) {
      if (force) {
        access.forceDenial(principal);
        return;
      }
      try {
        access.deny(principal);
      } catch (Fault e) {
        throw e.sentinel() == AccessError.RULE_UNKNOWN
            ? new Fault(
                e.sentinel(), e.detail() + " For the name in a client certificate, add --force.", e)
            : e;
      }
    }
  }

  @Command(
      description = "List the rules that `pawl allow` and `pawl deny` have given to principals.",
      footer = "pawl access billing",
      subcommands = Explain.class)
  static final class ListAccess extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = "PRINCIPAL", description = "Show only this principal.")
    private @Nullable String principal;

    private record Access(String name, boolean denied, List<AccessApi.PathRule> rules) {
      @Override
      public String toString() {
        if (denied || rules.isEmpty()) {
          return name + (denied ? "  denied" : "  no rules");
        }
        return rules.stream().map(rule -> name + "  " + rule).collect(Collectors.joining("\n"));
      }
    }

    @Override
    protected Stream<Access> run(PawlClient pawl, Console console) {
      Stream<Access> all =
          pawl.access().rules().stream().map(it -> new Access(it.name(), it.denied(), it.rules()));
      if (principal == null) {
        return all;
      }
      Optional<Access> own = all.filter(entry -> entry.name().equals(principal)).findFirst();
      return Stream.of(own.orElse(new Access(principal, false, List.of())));
    }
  }

  @Command(
      name = "explain",
      description = {
        "Show which rule decides a principal's requests for a path, and why.",
        "PRINCIPAL may also be the ID of a token, which has its own list of policies."
      },
      footer = "pawl access explain billing secret/billing/db")
  static final class Explain extends ClusterCommand {
    @Parameters(
        index = "0",
        paramLabel = "PRINCIPAL",
        description = "Name of the principal, ID of a token, or role such as auth/approle/billing.")
    private String principal = "";

    @Parameters(
        index = "1",
        paramLabel = "PATH",
        description =
            "Path of a secret, starting with its mount. End it with a slash for a listing.")
    private String path = "";

    @Option(
        names = "--policy-path",
        description =
            "Take PATH as policies have it, such as transit/encrypt/orders or secret/destroy/db.")
    private boolean isPolicyPath;

    private record Explained(String path, AccessApi.Explanation access) {
      @Override
      public String toString() {
        Set<String> policies = new LinkedHashSet<>(access.policies());
        groups().forEach(group -> policies.addAll(group.policies()));
        return "%s has the policies %s.\n%s"
            .formatted(access.principal(), describe(policies), verdict());
      }

      private List<AccessApi.GroupPolicies> groups() {
        return access.groups().orElse(List.of());
      }

      /** Lists each policy once per source, because it applies until every source is removed. */
      private String describe(Collection<String> policies) {
        List<String> sources = new ArrayList<>();
        for (String policy : policies) {
          if (access.policies().contains(policy)) {
            sources.add(policy);
          }
          groups().stream()
              .filter(group -> group.policies().contains(policy))
              .forEach(group -> sources.add(policy + " through group " + group.name()));
        }
        return String.join(", ", sources);
      }

      private String verdict() {
        if (access.denied()) {
          return "Denied: `pawl deny` overrides all of them.";
        }
        if (access.policies().contains(PolicyName.ROOT.value())) {
          return "Allowed: root grants everything.";
        }
        if (access.matches().isEmpty()) {
          return "Denied: no rule matches %s.".formatted(path);
        }
        List<String> granted = access.matches().get(0).rule().capabilities();
        List<String> lines = new ArrayList<>();
        lines.add(
            granted.isEmpty() || granted.contains(Capability.DENY.toString())
                ? "Denied by the most specific rule that matches:"
                : "Allowed to %s, by the most specific rule that matches:"
                    .formatted(Joiner.on(", ").join(granted)));
        for (AccessApi.Match match : access.matches()) {
          if (lines.size() == 2) {
            lines.add("These rules also match, but do not count:");
          }
          lines.add("  %s  (from %s)".formatted(match.rule(), describe(match.policies())));
        }
        return String.join("\n", lines);
      }
    }

    @Override
    protected Stream<Explained> run(PawlClient pawl, Console console) {
      AccessApi.Explanation access =
          isPolicyPath
              ? pawl.access().explainPolicyPath(principal, path)
              : pawl.access().explain(principal, path);
      if (!isPolicyPath && path.matches(".*/(data|metadata)/.*")) {
        console.warn(
            "Warning: %s is taken as the path of a secret. If it is from a policy, add --policy-path."
                .formatted(path));
      }
      boolean isToken = Token.isAccessor(principal.replaceFirst("^auth/token/", ""));
      if (!isToken && !access.denied()) {
        console.warn(
            "This explains the principal %s, not a token, which may have other policies and groups. To explain a token, pass its ID from `pawl token list %s`."
                .formatted(principal, principal));
      }
      return Stream.of(new Explained(path, access));
    }
  }

  @Command(
      description = {
        "Create, list and revoke bearer tokens, an alternative to client certificates.",
        "pawl reads its token from $PAWL_TOKEN. HTTP clients send it in the Authorization header."
      },
      footer = "pawl token create billing --ttl 30d",
      subcommands = {Create.class, ListTokens.class, Revoke.class})
  static final class Tokens extends PawlCommand {}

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
  static final class Create extends ClusterCommand {
    @Parameters(paramLabel = "PRINCIPAL", description = "Name of the token's principal.")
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
            "Give the token these policies instead of a principal's rules. PRINCIPAL then only sets its display name, and it expires within 32 days. Repeatable.")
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
          policies.isEmpty()
              ? pawl.access().createToken(principal, operator, lifetime)
              : pawl.access().createTokenWithPolicies(principal, policies, lifetime);
      return Stream.of(new CreatedToken(created.token(), created.id(), principal));
    }
  }

  @Command(
      name = "list",
      description = "List the valid tokens, without their secrets.",
      footer = "pawl token list dana")
  static final class ListTokens extends ClusterCommand {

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
                    String.join(",", token.policies()),
                    format(token.created()),
                    token.expires().map(TokenList::format).orElse("never"),
                    token.displayName().orElse("")));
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
      return Stream.of(token.name(), token.displayName().orElse(""))
          .anyMatch(
              label -> label.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT)));
    }
  }

  @Command(
      name = "revoke",
      description =
          "Revoke a token and its child tokens. Takes effect immediately, even on open connections.",
      footer = "pawl token revoke 5f1c09ab3e7d2046c1b98a5f")
  static final class Revoke extends ClusterCommand {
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
