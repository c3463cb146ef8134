// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Maps;
import io.pawl.app.Release;
import io.pawl.app.cli.admin.ApiCommand;
import io.pawl.app.cli.admin.AuthCommands;
import io.pawl.app.cli.admin.GroupCommands;
import io.pawl.app.cli.admin.MountCommands;
import io.pawl.app.cli.admin.PolicyCommands;
import io.pawl.app.cli.admin.RoleCommands;
import io.pawl.app.cli.admin.TransitCommands;
import io.pawl.app.cli.certs.CertsCommand;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.OptionHints;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.cli.login.LoginCommand;
import io.pawl.app.cli.login.LogoutCommand;
import io.pawl.app.cli.login.StatusCommand;
import io.pawl.app.cli.offline.CheckNoncesCommand;
import io.pawl.app.cli.offline.InspectCommand;
import io.pawl.app.cli.values.ExecCommand;
import io.pawl.app.cli.values.PatchCommand;
import io.pawl.app.cli.values.ValueCommands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.operator.OperatorWording;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The entry point of {@code pawl}: runs a subcommand and prints its results or its error. */
@Command(
    name = "pawl",
    description = {
      "A replicated store for secrets and configuration that encrypts every value and keeps"
          + " AES-GCM nonces unique.",
      "Commands connect to the cluster at --addr or $PAWL_ADDR. They authenticate with a client"
          + " certificate (--tls-cert), the token in $PAWL_TOKEN, or the one that `pawl login` saved.",
      "The commands for the cluster and its keys also operate an application that embeds Pawl. They then need a certificate from the members' CA: see --application-operator in `pawl certs generate`.",
      "Run `pawl help COMMAND` for a command's options."
    },
    footer = "pawl dev")
public final class Pawl extends PawlCommand {
  private static final String LOGIN = "Your login";
  private static final String SECRETS = "Secrets";
  private static final String ENCRYPTION = "Encryption for applications";
  private static final String ACCESS = "Access control";
  private static final String CLUSTER = "Cluster";
  private static final String KEYS = "The cluster's keys";
  private static final String LOCAL = "Nodes and tools";

  /** All subcommands by heading and name, in the order in which {@code --help} lists them. */
  static final ImmutableTable<String, String, Class<? extends PawlCommand>> COMMANDS =
      ImmutableTable.<String, String, Class<? extends PawlCommand>>builder()
          .put(LOGIN, "login", LoginCommand.class)
          .put(LOGIN, "logout", LogoutCommand.class)
          .put(LOGIN, "status", StatusCommand.class)
          .put(SECRETS, "put", ValueCommands.Put.class)
          .put(SECRETS, "patch", PatchCommand.class)
          .put(SECRETS, "get", ValueCommands.Get.class)
          .put(SECRETS, "delete", ValueCommands.Delete.class)
          .put(SECRETS, "undo", ValueCommands.Undo.class)
          .put(SECRETS, "list", ValueCommands.ListValues.class)
          .put(SECRETS, "history", ValueCommands.History.class)
          .put(SECRETS, "apply", ValueCommands.Apply.class)
          .put(SECRETS, "watch", ValueCommands.Watch.class)
          .put(SECRETS, "exec", ExecCommand.class)
          .put(SECRETS, "mount", MountCommands.class)
          .put(ENCRYPTION, "transit", TransitCommands.class)
          .put(ENCRYPTION, "encrypt", FileCommand.Encrypt.class)
          .put(ENCRYPTION, "decrypt", FileCommand.Decrypt.class)
          .put(ACCESS, "policy", PolicyCommands.class)
          .put(ACCESS, "auth", AuthCommands.class)
          .put(ACCESS, "role", RoleCommands.class)
          .put(ACCESS, "group", GroupCommands.class)
          .put(ACCESS, "token", TokenCommands.class)
          .put(ACCESS, "allow", PrincipalCommands.Allow.class)
          .put(ACCESS, "disallow", PrincipalCommands.Disallow.class)
          .put(ACCESS, "deny", PrincipalCommands.Deny.class)
          .put(ACCESS, "readmit", PrincipalCommands.Readmit.class)
          .put(ACCESS, "access", AccessCommands.class)
          .put(ACCESS, "audit", AuditCommand.class)
          .put(CLUSTER, "init", MemberCommands.Init.class)
          .put(CLUSTER, "members", MemberCommands.Members.class)
          .put(CLUSTER, "upgrade", UpgradeCommand.class)
          .put(CLUSTER, "backup", BackupCommand.class)
          .put(CLUSTER, "restore", RestoreCommand.class)
          .put(CLUSTER, "import", ImportCommand.class)
          .put(CLUSTER, "snapshot", MemberCommands.Snapshot.class)
          .put(CLUSTER, "recover", RecoverCommand.class)
          .put(KEYS, "keys", KeyCommands.Keys.class)
          .put(KEYS, "rotate", KeyCommands.Rotate.class)
          .put(KEYS, "rekey", KeyCommands.Rekey.class)
          .put(KEYS, "compact", KeyCommands.Compact.class)
          .put(KEYS, "writers", KeyCommands.Writers.class)
          .put(LOCAL, "demo", DemoCommand.class)
          .put(LOCAL, "dev", NodeCommands.Dev.class)
          .put(LOCAL, "serve", ServeCommand.class)
          .put(LOCAL, "database", DatabaseCommand.class)
          .put(LOCAL, "certs", CertsCommand.class)
          .put(LOCAL, "kek", KekCommand.class)
          .put(LOCAL, "api", ApiCommand.class)
          .put(LOCAL, "check-nonces", CheckNoncesCommand.class)
          .put(LOCAL, "inspect", InspectCommand.class)
          .put(LOCAL, "generate-completion", Completion.class)
          .put(LOCAL, "help", HelpCommand.class)
          .buildOrThrow();

  private static final Map<String, String> ALIASES = Map.of("ls", "list", "version", "--version");

  private static final Set<String> NODE_COMMANDS = Set.of("serve", "dev", "demo");

  /** Options that default to an environment variable, such as PAWL_TLS_CERT for --tls-cert. */
  private static final Set<String> OPTIONS_FROM_ENVIRONMENT =
      Set.of("--addr", "--join", "--members-ca", "--tls-ca", "--tls-cert", "--tls-key");

  private static final int HELP_WIDTH = 120;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Print the version and exit.")
  boolean showVersion;

  /** The JSON representation of an error. */
  private record JsonError(String sentinel, String meaning, String detail, String remedy) {}

  public static void main(String[] args) {
    String command = args.length == 0 ? "" : args[0];
    configureJvm(command);
    int exitCode = run(Console.system(), args);
    if (isLogging(command)) {
      NodeCommands.closeLog();
    }
    System.exit(exitCode);
  }

  private static boolean isLogging(String command) {
    return NODE_COMMANDS.contains(command) || System.getenv("PAWL_LOG") != null;
  }

  /** Configures JVM-wide settings that are read only once, so it must run first. */
  private static void configureJvm(String command) {
    if (NODE_COMMANDS.contains(command)) {
      // A restarted member may have a new IP address. The defaults are 30 and 10 seconds.
      Security.setProperty("networkaddress.cache.ttl", "1");
      Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
    if (command.equals("demo") || command.equals("dev")) {
      // Log less: these commands share the user's terminal, and the demo stops members on purpose.
      System.setProperty("pawl.log.level", command.equals("demo") ? "ERROR" : "WARN");
      // They wait for their own nodes, so a slow start is no reason to warn that one is not ready.
      System.setProperty("pawl.log.observer.level", "ERROR");
    }
    if (isLogging(command)) {
      // Not named logback.xml, which would clash with that of an application embedding Pawl.
      System.setProperty("logback.configurationFile", "pawl-logback.xml");
      SLF4JBridgeHandler.removeHandlersForRootLogger();
      SLF4JBridgeHandler.install();
    } else {
      // Loading a logging backend would take longer than running most commands.
      System.setProperty("slf4j.internal.verbosity", "ERROR");
      System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
    }
  }

  /** Runs a command and returns its exit code. */
  static int run(Console console, String... args) {
    try {
      return execute(console, expandShorthand(args));
    } catch (Fault outputFailure) {
      return isClosedPipe(outputFailure)
          ? ExitCode.CLOSED_PIPE.code()
          : fail(console, outputFailure, false);
    }
  }

  /** Accepts what users type out of habit: no arguments at all, or an alias of a command. */
  private static String[] expandShorthand(String... args) {
    if (args.length == 0) {
      return new String[] {"--help"};
    }
    String[] expanded = args.clone();
    expanded[0] = ALIASES.getOrDefault(args[0], args[0]);
    return expanded;
  }

  /** Converts every failure to an exit code, except {@code OUTPUT_FAILED}, which it throws. */
  private static int execute(Console console, String... args) {
    // The JVM puts U+FFFD in place of what it cannot decode, which would alter a secret or a path.
    if (Stream.of(args).anyMatch(argument -> argument.contains("\uFFFD"))) {
      console.warn("An argument is not text in this locale. For UTF-8, set LC_ALL=C.UTF-8.");
      return ExitCode.USAGE.code();
    }
    boolean json = false;
    try {
      List<CommandLine> parsed = commandLine(args).parseArgs(args).asCommandLineList();
      CommandLine commandLine = parsed.get(parsed.size() - 1);
      if (commandLine.isUsageHelpRequested()) {
        console.print(help(commandLine));
        return ExitCode.OK.code();
      }
      if (commandLine.isVersionHelpRequested()) {
        console.print("pawl " + Release.version());
        return ExitCode.OK.code();
      }
      PawlCommand command = commandLine.getCommand();
      json = command.isJson();
      return command.execute(console);
    } catch (ParameterException e) {
      console.warn(withoutValues(describe(e), args));
      return ExitCode.USAGE.code();
    } catch (Fault e) {
      if (e.sentinel() == CliError.OUTPUT_FAILED) {
        throw e;
      }
      return fail(console, e, json);
    } catch (IOException e) {
      // Include the type of other exceptions, because their message can be just a path.
      String problem = e instanceof FileNotFoundException ? e.getMessage() : e.toString();
      return fail(console, new Fault(RequestError.FILE_UNREADABLE, problem + ".", e), json);
    } catch (RuntimeException | Error e) {
      e.printStackTrace(new PrintStream(console.err(), true, StandardCharsets.UTF_8));
      return fail(console, new Fault(CoreError.INTERNAL_ERROR, e + ".", e), json);
    }
  }

  /** States a usage error. If it concerns a noun, this also lists the noun's verbs. */
  private static String describe(ParameterException error) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    String problem = CharMatcher.is('.').trimTrailingFrom(String.valueOf(error.getMessage()));
    String verbs =
        command.parent() == null || command.subcommands().isEmpty()
            ? ""
            : " Available: %s.".formatted(String.join(", ", command.subcommands().keySet()));
    return "%s.%s See %s --help.".formatted(problem, verbs, command.qualifiedName());
  }

  /** Hides the values of the {@code FIELD=VALUE} arguments that picocli has quoted. */
  private static String withoutValues(String message, String... args) {
    String hidden = message;
    for (String argument : args) {
      String withoutValue = argument.replaceFirst("(?s)=.+", "=...");
      hidden = hidden.replace("'" + argument + "'", "'" + withoutValue + "'");
    }
    return hidden;
  }

  /**
   * Returns a parser for the subcommand that {@code args} selects, or for all subcommands if it
   * selects none. Reflecting over every subcommand's options would take longer than running most
   * commands.
   */
  static CommandLine commandLine(String... args) {
    CommandLine commandLine = new CommandLine(new Pawl());
    String first = args.length == 0 ? "" : args[0];
    for (var command : COMMANDS.cellSet()) {
      if (first.equals(command.getColumnKey()) || !COMMANDS.containsColumn(first)) {
        commandLine.addSubcommand(command.getColumnKey(), command.getValue());
      }
    }
    return withConverters(commandLine).setDefaultValueProvider(Pawl::environmentDefault);
  }

  private static @Nullable String environmentDefault(ArgSpec argument) {
    return argument instanceof OptionSpec option
            && OPTIONS_FROM_ENVIRONMENT.contains(option.longestName())
        ? Strings.emptyToNull(
            System.getenv(
                "PAWL" + Ascii.toUpperCase(option.longestName().substring(1)).replace('-', '_')))
        : null;
  }

  private static String help(CommandLine commandLine) {
    commandLine.setUsageHelpWidth(HELP_WIDTH);
    commandLine.getCommandSpec().usageMessage().footerHeading("%nExample:%n  ");
    if (commandLine.getParent() == null) {
      commandLine.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
      commandLine
          .getHelpSectionMap()
          .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Pawl::commandsByHeading);
    }
    return commandLine.getUsageMessage().stripTrailing();
  }

  private static String commandsByHeading(Help help) {
    StringBuilder text = new StringBuilder();
    for (String heading : COMMANDS.rowKeySet()) {
      text.append(help.createHeading("%n%s:%n", heading));
      text.append(
          help.commandList(
              Maps.filterKeys(help.subcommands(), COMMANDS.row(heading)::containsKey)));
    }
    return text.toString();
  }

  private static int fail(Console console, Fault fault, boolean json) {
    Fault failure = OperatorWording.INSTANCE.applyTo(fault);
    Sentinel sentinel = failure.sentinel();
    if (json) {
      JsonError fields =
          new JsonError(
              sentinel.name(),
              sentinel.description(),
              failure.detail(),
              OptionHints.append(failure.remedy(), sentinel));
      console.print("pawl.error", fields);
    } else {
      console.warn(OptionHints.append(String.valueOf(failure.getMessage()), sentinel));
    }
    return ExitCode.of(sentinel).code();
  }

  /** Returns whether the reader closed the pipe early, as in {@code pawl help | head -1}. */
  private static boolean isClosedPipe(Fault outputFailure) {
    // Java has no exception type for EPIPE, so match the C library's message.
    return Ascii.toLowerCase(outputFailure.detail()).contains("broken pipe");
  }

  @Command(description = "Print a command's help.", footer = "pawl help backup create")
  static final class HelpCommand extends PawlCommand {
    @Parameters(paramLabel = "COMMAND", description = "A command, and any subcommand.")
    private List<String> names = List.of();

    @Override
    protected Stream<Text> run(Console console) {
      CommandLine command = commandLine(names.toArray(String[]::new));
      for (String name : names) {
        boolean isTopLevel = command.getParent() == null;
        command =
            command.getSubcommands().get(isTopLevel ? ALIASES.getOrDefault(name, name) : name);
        if (command == null) {
          throw usageError("Unknown command '%s'. `pawl help` lists them.".formatted(name));
        }
      }
      return Stream.of(new Text(help(command)));
    }

    private record Text(String text) {
      @Override
      public String toString() {
        return text;
      }
    }
  }

  @Command(
      description = "Print a shell completion script for bash and zsh.",
      footer = "source <(pawl generate-completion)")
  static final class Completion extends PawlCommand {

    private record Script(String script) {
      @Override
      public String toString() {
        return script;
      }
    }

    @Override
    protected Stream<Script> run(Console console) {
      return Stream.of(new Script(AutoComplete.bash("pawl", commandLine())));
    }
  }
}
