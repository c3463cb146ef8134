// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.login;

import static java.util.stream.Collectors.joining;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.MemberWarnings;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Reports on a secret store or on an application, whichever is at the address. */
@Command(
    description = {
      "Show whether the cluster serves requests, and its warnings.",
      "For the secret store, it also shows who you are, and your policies. For an application, it works without a quorum too, and then exits with code 10."
    },
    footer = "pawl status")
public final class StatusCommand extends ClusterCommand {

  /** The token's ID is empty for a caller without a token. */
  private record Status(
      String displayName,
      Optional<String> tokenId,
      List<String> policies,
      List<String> identityPolicies,
      Optional<Instant> expires,
      Optional<String> writesRefused,
      List<String> warnings) {
    static Status of(Data self, Optional<MemberApi.MemberReport> member) {
      return new Status(
          self.string("display_name"),
          self.string("id").isEmpty() ? Optional.empty() : Optional.of(self.string("accessor")),
          self.strings("policies"),
          self.strings("identity_policies"),
          Optional.of(self.string("expire_time"))
              .filter(time -> !time.isEmpty())
              .map(time -> Instant.parse(time).truncatedTo(ChronoUnit.SECONDS)),
          member.flatMap(MemberApi.MemberReport::writesRefused),
          MemberWarnings.lines(member.stream().toList()));
    }

    @Override
    public String toString() {
      List<String> all = new ArrayList<>(policies);
      identityPolicies.forEach(policy -> all.add(policy + " (from a group)"));
      String expiry = expires.map(time -> "expires at " + time).orElse("never expires");
      return """
          Cluster:   %s
          User:      %s
          Policies:  %s
          Token:     %s%s\
          """
          .formatted(
              serving(writesRefused),
              displayName,
              String.join(", ", all),
              tokenId.map(id -> id + ", " + expiry).orElse("none"),
              labeled("Warning:", warnings));
    }
  }

  /**
   * The state of an application's cluster, as its members report it.
   *
   * @param leader empty without a quorum
   * @param problems why members are not ready
   */
  private record ApplicationStatus(
      boolean quorum,
      Optional<String> database,
      Optional<String> leader,
      int members,
      List<String> problems,
      Optional<String> writesRefused,
      List<String> warnings)
      implements ExitCode.Source {

    static ApplicationStatus of(MemberApi.MemberList survey) {
      List<MemberApi.MemberReport> members = survey.members();
      return new ApplicationStatus(
          survey.leader().isPresent(),
          members.stream()
              .flatMap(it -> it.cluster().stream())
              .findFirst()
              .map(id -> ClusterId.parse(id).database().toString()),
          survey.leader(),
          members.size(),
          members.stream().flatMap(it -> problemOf(it).stream()).toList(),
          members.stream().flatMap(it -> it.writesRefused().stream()).findFirst(),
          MemberWarnings.lines(members));
    }

    private static Optional<String> problemOf(MemberApi.MemberReport member) {
      return member
          .detail()
          .or(member::waiting)
          .filter(it -> !it.isEmpty())
          .map(it -> member.name() + ": " + it);
    }

    @Override
    public int getExitCode() {
      return (quorum ? ExitCode.OK : ExitCode.NO_QUORUM).code();
    }

    @Override
    public String toString() {
      return """
          Cluster:   %s
          Database:  %s, of an application
          Leader:    %s
          Members:   %s%s%s\
          """
          .formatted(
              quorum
                  ? serving(writesRefused)
                  : "no quorum. This is what one node last knew, and may be out of date.",
              database.orElse("unknown"),
              leader.orElse("none"),
              members,
              labeled("Problem:", problems),
              labeled("Warning:", warnings));
    }
  }

  private static String serving(Optional<String> writesRefused) {
    return writesRefused.map(reason -> "serving reads. " + reason).orElse("serving");
  }

  private static String labeled(String label, List<String> lines) {
    return lines.stream().map(line -> "\n%-11s%s".formatted(label, line)).collect(joining());
  }

  @Override
  protected Stream<? extends Record> run(PawlClient pawl, Console console) {
    try {
      return ofSecretStore(pawl);
    } catch (Fault fault) {
      if (fault.sentinel() != ClusterError.WRONG_DATABASE_KIND) {
        throw fault;
      }
      return Stream.of(ApplicationStatus.of(pawl.cluster().membersAfterElection()));
    }
  }

  /** Looks up the caller. That is a linearizable read, so it also shows that there is a quorum. */
  private Stream<Status> ofSecretStore(PawlClient pawl) {
    Data self =
        pawl.vaultApi()
            .read("auth/token/lookup-self")
            .orElseThrow(() -> usageError("This is not a Pawl cluster. Check --addr."));
    // A second request would spend another use of the token, which may have none left.
    boolean hasLimitedUses = self.number("num_uses") != 0;
    return Stream.of(
        Status.of(self, hasLimitedUses ? Optional.empty() : Optional.of(pawl.cluster().status())));
  }
}
