// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import com.google.common.collect.Streams;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TextTable;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.client.AccessControl;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = "List and explain the permissions of principals.",
    footer = "pawl access list",
    subcommands = {AccessCommands.ListAccess.class, AccessCommands.Explain.class})
final class AccessCommands extends PawlCommand {
  /** Only warns, because a secret may have such a path. */
  static void warnIfFromPolicy(String path, String advice, Console console) {
    if (path.matches(".*/(data|metadata)/.*") || path.endsWith("*")) {
      console.warn(
          "Warning: %s is taken literally, as a path of secrets. %s".formatted(path, advice));
    }
  }

  @Command(
      name = "list",
      description = "List the people, applications and roles, with their access and last login.",
      footer = "pawl access list billing")
  static final class ListAccess extends SecretStoreCommand {
    @Parameters(arity = "0..1", paramLabel = "PRINCIPAL", description = "Show only this principal.")
    private @Nullable String principal;

    private record Listing(List<AccessApi.PrincipalInfo> principals) {
      @Override
      public String toString() {
        return TextTable.format(
            "KIND, PRINCIPAL, TOKENS, LAST LOGIN, ACCESS",
            principals,
            it ->
                List.of(
                    it.kind(),
                    AccessApi.describe(it.id(), it.displayName()),
                    it.tokens(),
                    it.lastLogin()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse(""),
                    accessOf(it)));
      }

      private static String accessOf(AccessApi.PrincipalInfo principal) {
        String access =
            Streams.concat(
                    principal.grants().stream().map(grant -> grant.level() + " " + grant.prefix()),
                    principal.otherRules().stream().map(rule -> "rule " + rule),
                    principal.groups().stream().map(group -> "group " + group),
                    principal.policies().stream().map(policy -> "policy " + policy))
                .collect(joining("; "));
        return principal.denied() ? "DENIED. Otherwise: " + access : access;
      }
    }

    @Override
    protected Stream<Listing> run(PawlClient pawl, Console console) {
      AccessControl access = pawl.access();
      return Stream.of(
          new Listing(
              principal == null ? access.principals() : List.of(access.principal(principal))));
    }
  }

  @Command(
      name = "explain",
      description = {
        "Show which rule decides a principal's requests for a path, and why.",
        "PRINCIPAL may also be the ID of a token, which has its own list of policies."
      },
      footer = "pawl access explain billing secret/billing/db")
  static final class Explain extends SecretStoreCommand {
    @Parameters(
        index = "0",
        paramLabel = "PRINCIPAL",
        description = "Person, application, role, group, or ID of a token.")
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
        String who = access.kind().describe(access.principal(), access.person());
        List<String> lines = new ArrayList<>();
        lines.add(
            "%s has %s."
                .formatted(
                    who,
                    policies().isEmpty() ? "no policies" : "the policies " + describe(policies())));
        lines.add(verdict());
        access.notes().orElse(List.of()).forEach(note -> lines.add(AccessApi.printable(note)));
        return String.join("\n", lines);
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
      return Stream.of(new Explained(path, access));
    }
  }
}
