// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.base.Joiner;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.Level;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.client.AccessControl;
import io.pawl.app.client.PawlClient;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Person;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.token.Token;
import io.pawl.domain.fault.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that manage permissions. */
final class AccessCommands {
  private AccessCommands() {}

  /** Only warns, because a secret may have such a path. */
  private static void warnIfFromPolicy(String path, String advice, Console console) {
    if (path.matches(".*/(data|metadata)/.*") || path.endsWith("*")) {
      console.warn(
          "Warning: %s is taken literally, as a path of secrets. %s".formatted(path, advice));
    }
  }

  /** A command that changes the rules of a single principal. */
  abstract static class PrincipalCommand extends ClusterCommand {
    @Parameters(
        paramLabel = "PRINCIPAL",
        description =
            "Name of a client certificate or a token, a role, or a person. principal:NAME never means a person.")
    String principal = "";

    /** Prints the warnings about a change, and returns the principal that the name resolved to. */
    final String report(AccessApi.Changed change, Console console) {
      change.warnings().orElse(List.of()).forEach(console::warn);
      return change.principal();
    }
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

    private record Allowed(
        String principal, Optional<String> person, @Nullable Level level, @Nullable String prefix) {
      @Override
      public String toString() {
        String who = AccessApi.describe(principal, person);
        return level == null
            ? who + " is not denied"
            : "%s may %s %s".formatted(who, level, prefix);
      }
    }

    @Override
    protected Stream<Allowed> run(PawlClient pawl, Console console) {
      AccessApi.Changed change;
      if (level == null) {
        change = pawl.access().restore(principal);
      } else if (prefix == null) {
        throw usageError(
            "Missing PREFIX. Specify which values %s may %s.".formatted(principal, level));
      } else {
        change = pawl.access().allow(principal, level, prefix);
        warnIfFromPolicy(prefix, "Unlike a policy, a prefix needs no data/ and no *.", console);
      }
      return Stream.of(new Allowed(report(change, console), change.person(), level, prefix));
    }
  }

  @Command(
      description = {
        "Revoke all of a principal's permissions, or only its rules for one prefix.",
        "The change takes effect immediately, even on open connections. Without a prefix, it"
            + " overrides all other policies of the principal's tokens and certificates, even root."
            + " If credentials that it created still work, it lists them, and exits with code 11."
      },
      footer = "pawl deny billing secret/app/shared/")
  static final class Deny extends PrincipalCommand {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Remove only the rules for this prefix, as shown by `pawl access list`.")
    private @Nullable String prefix;

    @Option(
        names = "--force",
        description =
            "Accept a name that has no rule, token or role, such as that of a client certificate.")
    private boolean force;

    private record Denied(
        String principal, Optional<String> person, @Nullable String prefix, List<String> uncovered)
        implements IExitCodeGenerator {
      @Override
      public String toString() {
        String who = AccessApi.describe(principal, person);
        if (prefix != null) {
          return "%s no longer has a rule for %s".formatted(who, prefix);
        }
        return uncovered.isEmpty()
            ? who + " no longer has any permissions"
            : "%s is denied, but these credentials, which it created or which have its name, still work:\n  %s\nRevoke those that it may hold, or deny their principals."
                .formatted(who, String.join("\n  ", uncovered));
      }

      @Override
      public int getExitCode() {
        return (uncovered.isEmpty() ? ExitCode.OK : ExitCode.REFUSED).code();
      }
    }

    @Override
    protected Stream<Denied> run(PawlClient pawl, Console console) {
      AccessApi.Changed change =
          prefix == null ? suspend(pawl.access()) : pawl.access().removeRules(principal, prefix);
      return Stream.of(
          new Denied(
              report(change, console),
              change.person(),
              prefix,
              change.uncovered().orElse(List.of())));
    }

    private AccessApi.Changed suspend(AccessControl access) {
      try {
        return force ? access.forceDenial(principal) : access.deny(principal);
      } catch (Fault e) {
        throw e.sentinel() == AccessError.RULE_UNKNOWN
            ? new Fault(
                e.sentinel(), e.detail() + " For the name in a client certificate, add --force.", e)
            : e;
      }
    }
  }

  @Command(
      description = "List and explain the permissions of principals.",
      footer = "pawl access list",
      subcommands = {ListAccess.class, Explain.class})
  static final class Access extends PawlCommand {}

  @Command(
      name = "list",
      description = "List the rules that `pawl allow` and `pawl deny` have given to principals.",
      footer = "pawl access list billing")
  static final class ListAccess extends ClusterCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "PRINCIPAL",
        description = "Show only this principal, or the people of this name.")
    private @Nullable String principal;

    private record Rules(
        String name,
        Optional<String> person,
        boolean denied,
        List<AccessApi.Grant> grants,
        List<AccessApi.PathRule> otherRules) {
      static Rules of(AccessControl.Grants found) {
        AccessApi.PrincipalRules owner = found.principal();
        return new Rules(
            owner.name(), owner.person(), owner.denied(), found.grants(), found.otherRules());
      }

      @Override
      public String toString() {
        String who = AccessApi.describe(name, person);
        if (denied || (grants.isEmpty() && otherRules.isEmpty())) {
          return who + (denied ? "  denied" : "  no rules");
        }
        return Stream.concat(
                grants.stream().map(it -> it.level() + "  " + it.prefix()), otherRules.stream())
            .map(line -> who + "  " + line)
            .collect(Collectors.joining("\n"));
      }
    }

    @Override
    protected Stream<Rules> run(PawlClient pawl, Console console) {
      List<Rules> found =
          pawl.access().grants().stream()
              .map(Rules::of)
              .filter(
                  it ->
                      principal == null
                          || Person.answersTo(
                              /* name= */ principal, /* principal= */ it.name(), it.person()))
              .toList();
      return principal != null && found.isEmpty()
          ? Stream.of(new Rules(principal, Optional.empty(), false, List.of(), List.of()))
          : found.stream();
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
        description = "Principal, person, ID of a token, or role such as auth/approle/billing.")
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
            "PATH is a path in a policy, such as transit/encrypt/orders or secret/destroy/db.")
    private boolean isPolicyPath;

    private record Explained(String path, AccessApi.Explanation access) {
      @Override
      public String toString() {
        return "%s has the policies %s.\n%s"
            .formatted(
                AccessApi.describe(access.principal(), access.person()),
                describe(policies()),
                verdict());
      }

      private Set<String> policies() {
        Set<String> policies = new LinkedHashSet<>(access.policies());
        groups().forEach(group -> policies.addAll(group.policies()));
        return policies;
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
        if (policies().contains(PolicyName.ROOT.value())) {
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
      if (!isPolicyPath) {
        warnIfFromPolicy(path, "If it is from a policy, add --policy-path.", console);
      }
      boolean isToken = Token.isAccessor(principal.replaceFirst("^auth/token/", ""));
      if (!isToken && !access.denied() && access.person().isEmpty()) {
        console.warn(
            "This explains the principal %s, not a token, which may have other policies and groups. To explain a token, pass its ID from `pawl token list %s`."
                .formatted(principal, principal));
      }
      return Stream.of(new Explained(path, access));
    }
  }
}
