// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.key.ClusterId;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    description = {
      "Initialize a new cluster, either empty or from a backup.",
      "Run this once. The first node in --addr becomes the first member and generates the"
          + " cluster's keys. It must run without --database, and every node in its --join must be running. To restore a backup, the"
          + " nodes need the original cluster's key encryption key (KEK)."
    },
    footer = "pawl init --from pawl.backup")
final class InitCommand extends SecretStoreCommand {
  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Backup to restore, as written by `pawl backup create`.")
  private @Nullable Path backup;

  @Option(
      names = "--keep-tokens",
      description =
          "Keep the backup's tokens and secret IDs valid, including any that were revoked since.")
  private boolean keepTokens;

  @Option(
      names = "--deny",
      paramLabel = "PRINCIPAL",
      description =
          "Suspend a principal, as `pawl deny` does, before the cluster serves. Repeatable.")
  private List<String> denied = new ArrayList<>();

  @Option(
      names = "--deny-new",
      paramLabel = "PRINCIPAL",
      description = "Like --deny, for a person or an application that the backup does not know.")
  private List<String> deniedNew = new ArrayList<>();

  /** Sends no token: it would belong to another cluster, and the new one would reject it. */
  @Override
  protected boolean usesToken() {
    return false;
  }

  @Override
  protected Stream<? extends Record> run(PawlClient pawl, Console console) throws IOException {
    if (backup == null) {
      if (keepTokens || !denied.isEmpty() || !deniedNew.isEmpty()) {
        throw usageError("Each of --keep-tokens, --deny and --deny-new requires --from.");
      }
      OperatorApi.InitResponse created = pawl.cluster().init();
      return Stream.of(Initialized.of(created, createOperatorToken(pawl).token(), pawl));
    }
    OperatorApi.InitResponse restored = pawl.cluster().init(backup, keepTokens, denied, deniedNew);
    console.warn(
        "Permissions are as of the backup. Repeat any later `pawl deny` and rule changes. "
            + RestoreCommand.tokenWarning(keepTokens));
    console.warn(RestoreCommand.TRANSIT_WARNING);
    print(console, Initialized.of(restored, createOperatorTokenAfterRestore(pawl, console), pawl));
    // Repeating a denial changes nothing, and reports whom it names and what it misses.
    List<AccessApi.Changed> denials =
        Stream.concat(denied.stream(), deniedNew.stream()).map(pawl.access()::deny).toList();
    return denials.stream()
        .flatMap(denial -> PrincipalCommands.PrincipalCommand.report(denial, "is denied", console));
  }

  /**
   * Creates a cluster's initial operator token, which can create further tokens even without TLS.
   */
  static AccessApi.CreateTokenResponse createOperatorToken(PawlClient pawl) {
    return pawl.access().createToken("app:operator", true, Optional.empty());
  }

  /** Also prints the warnings, because a restored cluster may deny the token's principal. */
  static String createOperatorTokenAfterRestore(PawlClient pawl, Console console) {
    AccessApi.CreateTokenResponse created = createOperatorToken(pawl);
    created.warnings().orElse(List.of()).forEach(console::warn);
    return created.token();
  }

  /** A newly initialized cluster, printed with instructions for adding members. */
  private record Initialized(
      String cluster, String database, String member, String address, String token) {
    static Initialized of(OperatorApi.InitResponse response, String token, PawlClient pawl) {
      MemberApi.MemberReport first = pawl.cluster().status();
      return new Initialized(
          response.cluster(),
          ClusterId.parse(response.cluster()).database().toString(),
          first.name(),
          first.address(),
          token);
    }

    @Override
    public String toString() {
      return """
      %s is the first member of cluster %s.
      Database ID: %s
      Set --database to this ID on every node, so that none can open or start another database.
      To add members, start more nodes with --join %s and the same KEK.
      Operator token (shown only once): %s\
      """
          .formatted(member, cluster, database, address, token);
    }
  }
}
