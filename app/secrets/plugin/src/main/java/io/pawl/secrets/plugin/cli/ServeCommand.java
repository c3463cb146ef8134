// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNullElse;

import com.google.common.net.HostAndPort;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.EngineOption;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.command.TlsOptions;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.backup.BackupSchedule;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.registry.NodeName;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.plugin.SecretStore;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.plugin.cli.command.ConfigFile;
import io.pawl.secrets.server.audit.file.AuditDestination;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pawl serve}: turns options into {@link NodeSettings}, and runs the secret store. */
@Command(
    sortOptions = false,
    description = {
      "Run a node in the foreground until it receives SIGTERM.",
      "A node with an empty data directory joins the cluster given by --join, or waits for"
          + " `pawl init`. Set --database on every node once the cluster exists. On a fatal error, it prints the reason and exits with a nonzero code."
    },
    footer =
        "pawl serve --node n4 --data n4 --listen 7004 --http 8004 --join 127.0.0.1:8001"
            + " --kek kek")
final class ServeCommand extends PawlCommand {
  private static final String COMMA = "\\s*,\\s*";

  @Mixin final ConfigFile config = new ConfigFile();

  @Option(
      names = "--node",
      required = true,
      paramLabel = "NAME",
      description = "Name of this node, unique within the cluster.")
  private String node = "";

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIRECTORY",
      description = "Data directory.")
  private Path data = Path.of("");

  @Option(
      names = "--database",
      converter = ServeOptions.Id.class,
      paramLabel = "ID",
      description =
          "ID of the only database to open or join, as `pawl init` and `pawl members list` print it."
              + " With it, `pawl init` is refused. Default: any database.")
  private @Nullable DatabaseId database;

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "[HOST:]PORT",
      description = "Address to listen on for other members. HOST defaults to 127.0.0.1.")
  private HostAndPort listen = address("0");

  @Option(
      names = "--http",
      required = true,
      paramLabel = "[HOST:]PORT",
      description = "Address to listen on for the client API. HOST defaults to 127.0.0.1.")
  private HostAndPort http = address("0");

  @Option(
      names = "--plain-http",
      paramLabel = "[HOST:]PORT",
      description =
          "Additional address for the client API without TLS, for a proxy that terminates TLS."
              + " Clients need a token. HOST defaults to 127.0.0.1.")
  private @Nullable HostAndPort plainHttp;

  @Option(
      names = "--public-http",
      paramLabel = "[HOST:]PORT",
      description =
          "Additional address for the client API, which presents --public-cert."
              + " HOST defaults to 127.0.0.1.")
  private @Nullable HostAndPort publicHttp;

  @Option(
      names = "--public-cert",
      paramLabel = "FILE",
      description = "Certificate chain from a CA that clients already trust (PEM).")
  private @Nullable Path publicCert;

  @Option(
      names = "--public-cert-key",
      paramLabel = "FILE",
      description = "Private key for --public-cert (PEM).")
  private @Nullable Path publicCertKey;

  @Option(
      names = "--advertise-listen",
      paramLabel = "HOST:PORT",
      description = "Address at which other members reach --listen. Default: --listen.")
  private @Nullable HostAndPort advertiseListen;

  @Option(
      names = "--advertise-http",
      paramLabel = "HOST:PORT",
      description =
          "Address at which clients and members reach --http. Default: --http, with the host of"
              + " --advertise-listen in place of a wildcard.")
  private @Nullable HostAndPort advertiseHttp;

  @Option(
      names = "--join",
      split = COMMA,
      hideParamSyntax = true,
      paramLabel = "HOST:PORT,...",
      description =
          "Advertised client API addresses of one or more members. May include this node."
              + " Default: $PAWL_JOIN.")
  private List<HostAndPort> join = List.of();

  @Option(
      names = "--store",
      converter = EngineOption.InstalledEngine.class,
      completionCandidates = EngineOption.EngineNames.class,
      paramLabel = "ENGINE",
      description = "Storage engine. Installed: ${COMPLETION-CANDIDATES}. Default: rocksdb.")
  private String store = "rocksdb";

  @Mixin private final KekOptions kek = new KekOptions();
  @Mixin private final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--members-ca",
      paramLabel = "FILE",
      description =
          "CA that signs the members' certificates itself, not a root above it (PEM). It must not"
              + " issue client certificates. Default: $PAWL_MEMBERS_CA.")
  private @Nullable Path membersCa;

  @Option(
      names = "--operators",
      split = COMMA,
      hideParamSyntax = true,
      paramLabel = "PRINCIPAL,...",
      description = "Principals whose certificates grant full administrative access.")
  private Set<String> operators = Set.of();

  @Option(
      names = "--audit-log",
      paramLabel = "FILE",
      description =
          "Audit log to append to, or - for standard output. It records the requests that this"
              + " member serves.")
  private @Nullable Path auditLog;

  @Option(
      names = "--audit-log-size",
      converter = ServeOptions.Size.class,
      paramLabel = "SIZE",
      description =
          "Rotate and compress the audit log, and delete its oldest files to keep the total below"
              + " SIZE, such as 1g. Default: no rotation.")
  private @Nullable Long auditLogSize;

  @Option(
      names = "--backup-dir",
      paramLabel = "DIRECTORY",
      description = "Directory for scheduled backups. Members can share it. Default: no backups.")
  private @Nullable Path backupDirectory;

  @Option(
      names = "--backup-interval",
      converter = ServeOptions.Delay.class,
      paramLabel = "DURATION",
      description = "Time between backups. Default: 6h.")
  private @Nullable Duration backupInterval;

  @Option(
      names = "--backup-keep",
      converter = ServeOptions.Positive.class,
      paramLabel = "COUNT",
      description = "Number of its own backups that this node keeps. Default: 8.")
  private @Nullable Long backupKeep;

  @Option(
      names = "--insecure",
      fallbackValue = "true", // Without this, picocli would toggle a true from --config.
      description =
          "Allow non-loopback addresses without TLS. Anyone who can connect has full access.")
  private boolean insecure;

  @Option(
      names = "--snapshot-every",
      converter = ServeOptions.Positive.class,
      paramLabel = "ENTRIES",
      description = "Number of log entries between snapshots. Default: 200000.")
  private long snapshotEvery = Limits.DEFAULT_SNAPSHOT_EVERY;

  @Option(
      names = "--scrub-interval",
      converter = ServeOptions.Delay.class,
      paramLabel = "DURATION",
      description = "Time between background checks of this node's files. Default: 15m.")
  private Duration scrubInterval = Limits.DEFAULT.scrubInterval();

  @Option(
      names = "--reserve",
      converter = ServeOptions.Size.class,
      paramLabel = "SIZE",
      description =
          "Accept only purges and revocations when free disk space falls below SIZE, such as 2g."
              + " Default: 5%% of the disk, but at least 512m and at most 4g.")
  private long reserve = Limits.DEFAULT.reserve();

  @Option(
      names = "--shutdown-delay",
      converter = ServeOptions.Delay.class,
      paramLabel = "DURATION",
      description =
          "How long to keep serving after SIGTERM while /readyz fails, for load balancers. Default: 0s.")
  private Duration shutdownDelay = Duration.ZERO;

  private record Listening(String node, String address, String http) {
    @Override
    public String toString() {
      return "%s is listening on %s for clients and on %s for members"
          .formatted(node, http, address);
    }
  }

  @Override
  protected Stream<Listening> run(Console console) {
    SecretStore secrets = parseArgument(this::secretStore);
    NodeSettings settings = parseArgument(this::settings);
    AuditDestination audit = secrets.auditLog();
    Console messages =
        audit != null && audit.isStandardOutput()
            ? new Console(console.in(), /* out= */ console.err(), console.err())
            : console;
    NodeCommands.openLog(isJson());
    RunningNode running = secrets.start(settings, InstantSource.system(), NodeCommands::halt);
    NodeCommands.runUntilStopped(
        () -> running.stop(shutdownDelay),
        () -> {
          print(
              messages,
              new Listening(node, settings.listen().toString(), settings.http().toString()));
          Systemd.fromEnvironment().ifPresent(systemd -> systemd.notifyWhenStarted(running));
        });
    return Stream.empty();
  }

  NodeSettings settings() {
    checkArgument(!scrubInterval.isZero(), "--scrub-interval must be at least 1s.");
    Address members = new Address(listen, requireNonNullElse(advertiseListen, listen));
    Address clients =
        advertiseHttp == null ? members.sibling(http) : new Address(http, advertiseHttp);
    return new NodeSettings(
        new NodeName(node),
        data,
        Optional.ofNullable(database),
        Engines.named(store),
        members.requireReachable(OperatorWording.INSTANCE),
        clients.requireReachable(OperatorWording.INSTANCE),
        join,
        /* tls= */ null,
        new Limits(snapshotEvery, reserve).scrubbingEvery(scrubInterval),
        backups());
  }

  SecretStore secretStore() {
    TlsFiles files = tls.files();
    checkArgument(
        files != null || operators.isEmpty(),
        "--operators requires TLS. Add --tls-cert, --tls-key and --tls-ca.");
    checkArgument(
        files == null || !insecure, "--insecure cannot be combined with TLS. Remove --insecure.");
    checkArgument(
        auditLog != null || auditLogSize == null, "--audit-log-size requires --audit-log.");
    return new SecretStore(
        kek.source(),
        new Security(
            files,
            membersCa,
            operators,
            insecure,
            plainHttp == null ? null : Address.resolve(plainHttp),
            publicPort()),
        auditLog == null
            ? null
            : new AuditDestination(auditLog, Optional.ofNullable(auditLogSize)));
  }

  private Security.@Nullable PublicPort publicPort() {
    if (publicHttp != null && publicCert != null && publicCertKey != null) {
      return new Security.PublicPort(Address.resolve(publicHttp), publicCert, publicCertKey);
    }
    checkArgument(
        publicHttp == null && publicCert == null && publicCertKey == null,
        "--public-http, --public-cert and --public-cert-key must be specified together.");
    return null;
  }

  private @Nullable BackupSchedule backups() {
    if (backupDirectory == null) {
      checkArgument(
          backupInterval == null && backupKeep == null,
          "--backup-interval and --backup-keep require --backup-dir.");
      return null;
    }
    Duration interval = requireNonNullElse(backupInterval, Duration.ofHours(6));
    checkArgument(!interval.isZero(), "--backup-interval must be at least 1s.");
    return new BackupSchedule(backupDirectory, interval, requireNonNullElse(backupKeep, 8L));
  }
}
