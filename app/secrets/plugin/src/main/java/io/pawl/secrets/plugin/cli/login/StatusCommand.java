// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.login;

import io.pawl.app.cli.ClusterStatus;
import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.operator.ClusterSurvey;
import io.pawl.operator.SurveyedCluster;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.io.IOException;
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
      "Asks every address. Exits with code 10 without a quorum, and with code 11 if the addresses belong to different clusters."
          + " For the secret store, it also shows who you are, and your policies."
    },
    footer = "pawl status")
public final class StatusCommand extends SecretStoreCommand {

  /** The token's ID is empty for a caller without a token. */
  private record Status(
      String displayName,
      Optional<String> tokenId,
      List<String> policies,
      List<String> identityPolicies,
      Optional<Instant> expires,
      Optional<String> writesRefused,
      List<String> warnings,
      List<String> problems) {
    static Status of(Data self, Optional<ClusterStatus> cluster) {
      return new Status(
          self.string("display_name"),
          self.string("id").isEmpty() ? Optional.empty() : Optional.of(self.string("accessor")),
          self.strings("policies"),
          self.strings("identity_policies"),
          Optional.of(self.string("expire_time"))
              .filter(time -> !time.isEmpty())
              .map(time -> Instant.parse(time).truncatedTo(ChronoUnit.SECONDS)),
          cluster.flatMap(ClusterStatus::writesRefused),
          cluster.map(ClusterStatus::warnings).orElse(List.of()),
          cluster.map(ClusterStatus::problems).orElse(List.of()));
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
          Token:     %s%s%s\
          """
          .formatted(
              ClusterStatus.serving(writesRefused),
              displayName,
              String.join(", ", all),
              tokenId.map(id -> id + ", " + expiry).orElse("none"),
              ClusterStatus.labeled("Problem:", problems),
              ClusterStatus.labeled("Warning:", warnings));
    }
  }

  @Override
  protected Stream<? extends Record> run(PawlClient pawl, Console console) throws IOException {
    // A token is looked up first, because a survey would spend one of its uses at every address.
    Optional<Data> token = token(console).flatMap(any -> tryLookUpCaller(pawl));
    if (token.isPresent() && token.get().number("num_uses") != 0) {
      console.warn("Only one node was asked, because the token has a limited number of uses.");
      return Stream.of(Status.of(token.get(), Optional.empty()));
    }
    ClusterSurvey survey = survey(pawl.cluster());
    SurveyedCluster cluster = onlySide(survey, console, side -> ClusterStatus.of(side, survey));
    ClusterStatus status = ClusterStatus.of(cluster, survey);
    if (cluster.isApplication() || !status.quorum()) {
      return Stream.of(status);
    }
    return Stream.of(Status.of(token.orElseGet(() -> lookUpCaller(pawl)), Optional.of(status)));
  }

  /** Returns empty after a failure that a survey may explain, such as another cluster's refusal. */
  private Optional<Data> tryLookUpCaller(PawlClient pawl) {
    try {
      return Optional.of(lookUpCaller(pawl));
    } catch (Fault fault) {
      if (fault.sentinel().kind() == Kind.FORBIDDEN) {
        throw fault;
      }
      return Optional.empty();
    }
  }

  private Data lookUpCaller(PawlClient pawl) {
    return pawl.vaultApi()
        .read("auth/token/lookup-self")
        .orElseThrow(() -> usageError("This is not a Pawl cluster. Check --addr."));
  }
}
