// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Strings;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.operator.ClusterSurvey;
import io.pawl.secrets.client.PawlClient;
import io.pawl.operator.SurveyedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that connect to a cluster. */
public abstract class ClusterCommand extends PawlCommand {
  private static final Set<String> CONNECTION_OPTIONS =
      Set.of("--addr", "--timeout", "--insecure", "--tls-cert", "--tls-key", "--tls-ca");

  @Option(
      names = "--addr",
      paramLabel = "URL,...",
      description = "Member URLs, such as http://127.0.0.1:8200. Default: $PAWL_ADDR.")
  private @Nullable String urls;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description =
          "Request timeout including retries, such as 30s or 2m. Default: 10s, and 1h for work that"
              + " copies the whole state.")
  private @Nullable String timeout;

  @Mixin private final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--insecure",
      description =
          "Allow unencrypted connections to other hosts, exposing secrets on the network.")
  private boolean insecure;

  /**
   * Like {@link PawlCommand#run}, but with a client that stays open until the returned stream is
   * closed.
   */
  protected abstract Stream<? extends Record> run(PawlClient pawl, Console console)
      throws IOException;

  @Override
  protected final Stream<? extends Record> run(Console console) throws IOException {
    checkUsage();
    PawlClient pawl = connect(usesToken() ? token(console) : Optional.empty());
    try {
      return run(pawl, console).onClose(pawl::close);
    } catch (IOException | RuntimeException e) {
      pawl.close();
      throw e;
    }
  }

  /** Rejects arguments that picocli cannot check, before any connection setting is read. */
  protected void checkUsage() {}

  /** Surveys the cluster for a command that reports its state. */
  protected static ClusterSurvey survey(PawlClient pawl) {
    try {
      return pawl.cluster().survey();
    } catch (Fault e) {
      // The remedy for NO_LEADER is to run such a command.
      throw e.sentinel() == LogError.NO_LEADER
          ? new Fault(CliError.CLUSTER_UNREACHABLE, e.detail(), e)
          : e;
    }
  }

  /**
   * Returns the surveyed cluster. If there are several, prints each of them and fails.
   *
   * @throws Fault {@code CLUSTER_SPLIT}
   */
  protected final SurveyedCluster onlySide(
      ClusterSurvey survey, Console console, Function<SurveyedCluster, Record> describe) {
    if (survey.sides().size() > 1) {
      for (SurveyedCluster side : survey.sides()) {
        if (!isJson()) {
          console.print("\n" + side);
        }
        print(console, describe.apply(side));
      }
    }
    survey.requireOneSide();
    return survey.sides().get(0);
  }

  /** Formats a command for a POSIX shell, with the connection options that this one was given. */
  protected final String commandLine(List<String> arguments) {
    return Stream.concat(arguments.stream(), passedOptions(CONNECTION_OPTIONS).stream())
        .map(ShellWords::quote)
        .collect(joining(" ", "pawl ", ""));
  }

  /** Creates a client for the cluster, which the caller must close. */
  protected final PawlClient connect(Optional<String> token) {
    ClientSettings settings = parseArgument(this::settings);
    return PawlClient.connect(parseArgument(() -> token.map(settings::withToken).orElse(settings)));
  }

  /** The token in {@code $PAWL_TOKEN}, or else the saved one, if it applies. */
  protected final Optional<String> token(Console console) throws IOException {
    return hasExplicitCredential() || console.home().isEmpty()
        ? environmentToken()
        : savedToken(console).read();
  }

  /** Whether a credential has been configured that takes precedence over the saved token. */
  protected final boolean hasExplicitCredential() {
    return environmentToken().isPresent() || tls.hasCertificate();
  }

  /** There is deliberately no --token option: other users can see a process's arguments. */
  private static Optional<String> environmentToken() {
    return Optional.ofNullable(Strings.emptyToNull(System.getenv("PAWL_TOKEN")));
  }

  protected final SavedToken savedToken(Console console) {
    Path home =
        console.home().orElseThrow(() -> usageError("Set HOME to the directory for saved tokens."));
    return new SavedToken(home, parseArgument(this::settings).members());
  }

  private ClientSettings settings() {
    checkArgument(
        urls != null,
        "No cluster address. Pass --addr or set PAWL_ADDR, for example to http://127.0.0.1:8200.");

    ClientSettings settings = connection(urls);
    return timeout == null ? settings : settings.withTimeout(TimeArguments.parseTimeout(timeout));
  }

  /** Whether the command authenticates with {@code $PAWL_TOKEN} or the saved token. */
  protected boolean usesToken() {
    return true;
  }

  private ClientSettings connection(String members) {
    SSLContext context = tls.context(members);
    if (context != null) {
      return ClientSettings.of(members, context);
    }
    return insecure ? ClientSettings.insecure(members) : ClientSettings.of(members);
  }
}
