// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.CoreError;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.admin.Results.Names;
import io.pawl.secrets.plugin.cli.admin.Results.Text;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

@Command(description = "Manage the roles of login methods.", footer = "pawl role list approle")
public final class RoleCommands extends Noun {
  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(new ListAll()),
        verb(
            "get", new Verbs.Get(new NamedRole()), "Show a role.", "pawl role get approle/billing"),
        verb(
            "put",
            new Verbs.Post(new NamedRole(), "", "stored"),
            "Create a role, or change some of its fields.",
            "pawl role put approle/billing token_policies=billing token_ttl=1h"),
        verb(
            "delete",
            new Verbs.Delete(new NamedRole()),
            "Delete a role. Its tokens stay valid until they expire.",
            "pawl role delete approle/billing"),
        verb(new PrintRoleId()),
        verb(new CreateSecretId()));
  }

  private static final class NamedRole extends Resource {
    @Parameters(
        index = "0",
        paramLabel = "METHOD/ROLE",
        description = "Path of the login method, and name of the role.")
    private String name = "";

    NamedRole() {
      super(LoginError.ROLE_UNKNOWN);
    }

    @Override
    String path() {
      String role = MountPaths.loginMethod(name);
      int slash = role.lastIndexOf('/');
      if (slash < 0) {
        throw CoreError.INPUT_MALFORMED.fault(
            "Name the role with its login method, as in approle/%s.", role);
      }
      return "auth/%s/role/%s".formatted(role.substring(0, slash), role.substring(slash + 1));
    }
  }

  @Command(
      name = "list",
      description = "List the roles of a login method.",
      footer = "pawl role list approle")
  static final class ListAll extends SecretStoreCommand {
    @Parameters(paramLabel = "METHOD", description = "Path of the login method.")
    private String method = "";

    @Override
    protected Stream<Names> run(PawlClient pawl, Console console) {
      String roles = "auth/%s/role".formatted(MountPaths.loginMethod(method));
      return Stream.of(new Names(MissingMounts.checkedList(pawl.vaultApi(), roles)));
    }
  }

  @Command(
      name = "id",
      description = "Print an AppRole's role ID.",
      footer = "pawl role id approle/billing")
  static final class PrintRoleId extends SecretStoreCommand {
    @Mixin private final NamedRole role = new NamedRole();

    @Override
    protected Stream<Text> run(PawlClient pawl, Console console) {
      Data found = role.read(pawl.vaultApi(), role.path() + "/role-id");
      return Stream.of(new Text(found.string("role_id")));
    }
  }

  @Command(
      name = "secret-id",
      description = "Create a secret ID for an AppRole and print it. It cannot be retrieved later.",
      footer = "pawl role secret-id approle/billing ttl=10m")
  static final class CreateSecretId extends FieldsCommand {
    @Mixin private final NamedRole role = new NamedRole();

    @Override
    protected Stream<Text> run(PawlClient pawl, Console console) {
      Data created =
          MissingMounts.checkedWrite(pawl.vaultApi(), role.path() + "/secret-id", fields(console));
      return Stream.of(new Text(created.string("secret_id")));
    }
  }
}
