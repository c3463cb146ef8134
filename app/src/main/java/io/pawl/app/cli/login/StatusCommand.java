// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.login;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Looks up the caller. That is a linearizable read, so it also shows that there is a quorum. */
@Command(
    description = "Show who you are, your policies, and whether the cluster serves requests.",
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
      Optional<String> keyRingWarning) {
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
          member.flatMap(MemberApi.MemberReport::keyRingWarning));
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
              writesRefused.map(reason -> "serving reads. " + reason).orElse("serving"),
              displayName,
              String.join(", ", all),
              tokenId.map(id -> id + ", " + expiry).orElse("none"),
              keyRingWarning.map(warning -> "\nWarning:   " + warning).orElse(""));
    }
  }

  @Override
  protected Stream<Status> run(PawlClient pawl, Console console) {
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
