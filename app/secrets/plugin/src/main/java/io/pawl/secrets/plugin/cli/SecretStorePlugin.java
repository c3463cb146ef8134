// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.Plugin;
import io.pawl.app.cli.command.Subcommand;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Catalog;
import io.pawl.operator.Responses;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.cli.admin.ApiCommand;
import io.pawl.secrets.plugin.cli.admin.AuthCommands;
import io.pawl.secrets.plugin.cli.admin.GroupCommands;
import io.pawl.secrets.plugin.cli.admin.MountCommands;
import io.pawl.secrets.plugin.cli.admin.PolicyCommands;
import io.pawl.secrets.plugin.cli.admin.RoleCommands;
import io.pawl.secrets.plugin.cli.admin.TransitCommands;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.plugin.cli.command.UserToken;
import io.pawl.secrets.plugin.cli.login.LoginCommand;
import io.pawl.secrets.plugin.cli.login.LogoutCommand;
import io.pawl.secrets.plugin.cli.login.StatusCommand;
import io.pawl.secrets.plugin.cli.values.ExecCommand;
import io.pawl.secrets.plugin.cli.values.PatchCommand;
import io.pawl.secrets.plugin.cli.values.ValueCommands;
import java.io.IOException;
import java.net.URI;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Adds the secret store to the {@code pawl} command. */
public final class SecretStorePlugin implements Plugin {
  private static final String SERVER = "The secret store";
  private static final String LOGIN = "Your login";
  private static final String SECRETS = "Secrets";
  private static final String ENCRYPTION = "Encryption for applications";
  private static final String ACCESS = "Access control";

  private static final Set<String> NODE_COMMANDS = Set.of("serve", "dev");

  @Override
  public List<Subcommand> subcommands() {
    return List.of(
        new Subcommand(SERVER, "dev", NodeCommands.Dev.class),
        new Subcommand(SERVER, "serve", ServeCommand.class),
        new Subcommand(SERVER, "init", InitCommand.class),
        new Subcommand(SERVER, "restore", RestoreCommand.class),
        new Subcommand(SERVER, "import", ImportCommand.class),
        new Subcommand(SERVER, "api", ApiCommand.class),
        new Subcommand(SERVER, "backup", SecretBackupCommand.class),
        new Subcommand(SERVER, "recover", SecretRecoverCommand.class),
        new Subcommand(LOGIN, "login", LoginCommand.class),
        new Subcommand(LOGIN, "logout", LogoutCommand.class),
        new Subcommand(LOGIN, "status", StatusCommand.class),
        new Subcommand(SECRETS, "put", ValueCommands.Put.class),
        new Subcommand(SECRETS, "patch", PatchCommand.class),
        new Subcommand(SECRETS, "get", ValueCommands.Get.class),
        new Subcommand(SECRETS, "delete", ValueCommands.Delete.class),
        new Subcommand(SECRETS, "undo", ValueCommands.Undo.class),
        new Subcommand(SECRETS, "list", ValueCommands.ListValues.class),
        new Subcommand(SECRETS, "history", ValueCommands.History.class),
        new Subcommand(SECRETS, "apply", ValueCommands.Apply.class),
        new Subcommand(SECRETS, "watch", ValueCommands.Watch.class),
        new Subcommand(SECRETS, "exec", ExecCommand.class),
        new Subcommand(SECRETS, "mount", MountCommands.class),
        new Subcommand(ENCRYPTION, "transit", TransitCommands.class),
        new Subcommand(ENCRYPTION, "encrypt", FileCommand.Encrypt.class),
        new Subcommand(ENCRYPTION, "decrypt", FileCommand.Decrypt.class),
        new Subcommand(ACCESS, "policy", PolicyCommands.class),
        new Subcommand(ACCESS, "auth", AuthCommands.class),
        new Subcommand(ACCESS, "role", RoleCommands.class),
        new Subcommand(ACCESS, "group", GroupCommands.class),
        new Subcommand(ACCESS, "token", TokenCommands.class),
        new Subcommand(ACCESS, "allow", PrincipalCommands.Allow.class),
        new Subcommand(ACCESS, "disallow", PrincipalCommands.Disallow.class),
        new Subcommand(ACCESS, "deny", PrincipalCommands.Deny.class),
        new Subcommand(ACCESS, "readmit", PrincipalCommands.Readmit.class),
        new Subcommand(ACCESS, "access", AccessCommands.class),
        new Subcommand(ACCESS, "audit", AuditCommand.class));
  }

  @Override
  public Map<String, String> aliases() {
    return Map.of("ls", "list");
  }

  @Override
  public List<String> description() {
    return List.of(
        "This installation includes the secret store, which `pawl dev` starts. For its clusters, commands authenticate with a"
            + " client certificate (--tls-cert), the token in $PAWL_TOKEN, or the one that `pawl login` saved.");
  }

  @Override
  public Catalog catalog() {
    return Features.CATALOG.with(new CommitSlice());
  }

  @Override
  public Responses responses() {
    return Problems.RESPONSES;
  }

  @Override
  public Optional<String> token(Console console, List<URI> members, boolean hasCertificate)
      throws IOException {
    return UserToken.find(console, members, hasCertificate);
  }

  @Override
  public ExitCode exitCodeOf(Sentinel error) {
    Map<Sentinel, ExitCode> own =
        Map.of(
            SecretCliError.FILE_EXISTS, ExitCode.USAGE,
            SecretCliError.INPUT_EMPTY, ExitCode.USAGE,
            SecretCliError.PROMPT_FAILED, ExitCode.USAGE,
            AdminError.RESTORE_IN_PROGRESS, ExitCode.NO_QUORUM,
            ApiError.METHOD_UNKNOWN, ExitCode.INTEGRITY,
            SecretCliError.IMPORT_INTERRUPTED, ExitCode.UNKNOWN_OUTCOME);
    return own.getOrDefault(error, ExitCode.of(error));
  }

  @Override
  public Map<Sentinel, String> hints() {
    return Map.of(
        ApiError.NOT_AUTHENTICATED,
        "If you are not logged in, run `pawl login`.",
        AccessError.TOKEN_UNKNOWN,
        "To log in, run `pawl login`, and unset PAWL_TOKEN if it is set.",
        KvError.CONDITION_REQUIRED,
        "On the command line, pass --if-version.",
        StoreError.DISK_SPACE_LOW,
        "In the secret store, see `pawl delete --history`, and `pawl serve --reserve` for the threshold.",
        KvError.CHANGES_FORGOTTEN,
        "To do so, omit --from.");
  }

  @Override
  public void configureJvm(String command) {
    if (NODE_COMMANDS.contains(command)) {
      // A restarted member may have a new IP address. The defaults are 30 and 10 seconds.
      Security.setProperty("networkaddress.cache.ttl", "1");
      Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
    if (command.equals("dev")) {
      // Log less, because this command shares the user's terminal.
      System.setProperty("pawl.log.level", "WARN");
      // It waits for its own node, so a slow start is no reason to warn that the node is not ready.
      System.setProperty("pawl.log.observer.level", "ERROR");
    }
  }

  @Override
  public Optional<String> logConfiguration(String command) {
    return NODE_COMMANDS.contains(command)
        ? Optional.of("pawl-server-logback.xml")
        : Optional.empty();
  }
}
