// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.migrate.Finding;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import io.pawl.secrets.plugin.cli.migrate.MountImport;
import io.pawl.secrets.plugin.cli.migrate.Omissions;
import io.pawl.secrets.plugin.cli.migrate.Pass;
import io.pawl.secrets.plugin.cli.migrate.Pass.Mode;
import io.pawl.secrets.plugin.cli.migrate.PolicyImport;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands that copy data from other secrets stores. */
@Command(
    description = "Copy data from another secrets store.",
    footer = "pawl import vault --dry-run",
    subcommands = ImportCommand.FromVault.class)
final class ImportCommand extends PawlCommand {

  @Command(
      name = "vault",
      description = {
        "Copy a KV mount and the policies from Vault. Exits with code 11 if differences remain.",
        "Reads from $VAULT_ADDR with $VAULT_TOKEN, and trusts $VAULT_CACERT or the JVM's CAs. It"
            + " never changes Vault, and is safe to run again."
      },
      footer = "pawl import vault --mount secret --dry-run")
  static final class FromVault extends SecretStoreCommand {
    private static final int PROGRESS_INTERVAL = 1000;

    @Option(names = "--mount", paramLabel = "PATH", description = "KV mount. Default: secret.")
    private String mount = "secret";

    @Option(names = "--no-policies", description = "Copy and report only the mount.")
    private boolean noPolicies;

    @Option(names = "--dry-run", description = "Compare, and change nothing.")
    private boolean dryRun;

    @Option(
        names = "--overwrite",
        description = "Replace whatever differs in Pawl. A replaced secret loses its history.")
    private boolean overwrite;

    /** The paths already reported as failed, so that the second pass does not repeat them. */
    private final Set<String> failed = new HashSet<>();

    /** The number of findings of each kind in the final comparison. */
    private record Summary(Map<String, Integer> counts, boolean succeeded)
        implements ExitCode.Source {
      @Override
      public int getExitCode() {
        return (succeeded ? ExitCode.OK : ExitCode.REFUSED).code();
      }

      @Override
      public String toString() {
        return counts.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(joining(", ", "Comparison: ", "."));
      }
    }

    @Override
    protected Stream<Summary> run(PawlClient pawl, Console console) {
      try (PawlClient vault = PawlClient.connect(parseArgument(FromVault::vaultSettings))) {
        if (!dryRun) {
          Mode mode = overwrite ? Mode.OVERWRITE : Mode.COPY_MISSING;
          var unused = runPass(vault, pawl, mode, console);
        }
        Multiset<Status> found = runPass(vault, pawl, Mode.COMPARE, console);
        Map<String, Integer> counts = new LinkedHashMap<>();
        found.forEachEntry((status, count) -> counts.put(Ascii.toLowerCase(status.name()), count));
        return Stream.of(
            new Summary(counts, found.elementSet().stream().allMatch(this::isAcceptable)));
      }
    }

    /** A dry run succeeds if it finds nothing that the import would leave different. */
    private boolean isAcceptable(Status status) {
      return switch (status) {
        case IDENTICAL, COPIED, SKIPPED -> true;
        case MISSING -> dryRun;
        case DIFFERENT -> dryRun && overwrite;
        case EXTRA, FAILED -> false;
      };
    }

    private Multiset<Status> runPass(
        PawlClient vault, PawlClient pawl, Mode mode, Console console) {
      Multiset<Status> found = EnumMultiset.create(Status.class);
      Consumer<Finding> report =
          finding -> {
            found.add(finding.status());
            if (shouldPrint(finding, mode)) {
              print(console, finding);
            }
            if (found.size() % PROGRESS_INTERVAL == 0) {
              console.warn("%s paths done, up to %s".formatted(found.size(), finding.path()));
            }
          };
      console.warn(mode == Mode.COMPARE ? "Comparing Pawl with Vault." : "Copying from Vault.");
      Pass pass = new Pass(vault.vaultApi(), pawl.vaultApi(), mode, report);
      try {
        String path = MountPaths.mount(mount) + "/";
        new MountImport(pass, path).run();
        if (!noPolicies) {
          new PolicyImport(pass).run();
        }
        if (!noPolicies && mode == Mode.COMPARE) {
          new Omissions(pass, path).run();
        }
      } catch (Fault e) {
        throw e.sentinel() == CliError.OUTPUT_FAILED
            ? e
            : new Fault(SecretCliError.IMPORT_INTERRUPTED, e.detail(), e);
      }
      return found;
    }

    /** Filters out duplicates, because the comparison repeats most findings of the copy. */
    private boolean shouldPrint(Finding finding, Mode mode) {
      return switch (finding.status()) {
        case IDENTICAL -> false;
        case COPIED -> true;
        case FAILED -> failed.add(finding.path());
        case MISSING, DIFFERENT, EXTRA, SKIPPED -> mode == Mode.COMPARE;
      };
    }

    private static ClientSettings vaultSettings() {
      String address = environment("VAULT_ADDR");
      String token = environment("VAULT_TOKEN");
      checkArgument(!address.isEmpty() && !token.isEmpty(), "Set VAULT_ADDR and VAULT_TOKEN.");
      checkArgument(environment("VAULT_NAMESPACE").isEmpty(), "VAULT_NAMESPACE is not supported.");
      ClientSettings settings =
          address.startsWith("https://")
              ? ClientSettings.of(address, trust(environment("VAULT_CACERT")))
              : ClientSettings.of(address);
      return settings.withToken(token);
    }

    private static SSLContext trust(String caFile) {
      try {
        return caFile.isEmpty() ? SSLContext.getDefault() : Credentials.trusting(Path.of(caFile));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("Every JVM supports TLS.", e);
      }
    }

    private static String environment(String name) {
      return Strings.nullToEmpty(System.getenv(name));
    }
  }
}
