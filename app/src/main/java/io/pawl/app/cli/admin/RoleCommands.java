// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.admin;

import io.pawl.app.api.error.LoginError;
import io.pawl.app.cli.admin.Results.Names;
import io.pawl.app.cli.admin.Results.Text;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.MountPaths;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.app.client.PawlClient;
import io.pawl.app.client.VaultApiClient.Data;
import io.pawl.domain.fault.CoreError;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    description = "Manage the roles of login methods.",
    footer = "pawl role list approle",
    subcommands = {
      RoleCommands.ListAll.class,
      RoleCommands.Get.class,
      RoleCommands.Put.class,
      RoleCommands.Delete.class,
      RoleCommands.PrintRoleId.class,
      RoleCommands.CreateSecretId.class
    })
public final class RoleCommands extends PawlCommand {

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
  static final class ListAll extends ClusterCommand {
    @Parameters(paramLabel = "METHOD", description = "Path of the login method.")
    private String method = "";

    @Override
    protected Stream<Names> run(PawlClient pawl, Console console) {
      String roles = "auth/%s/role".formatted(MountPaths.loginMethod(method));
      return Stream.of(new Names(MissingMounts.checkedList(pawl.vaultApi(), roles)));
    }
  }

  @Command(name = "get", description = "Show a role.", footer = "pawl role get approle/billing")
  static final class Get extends Verbs.Get {
    Get() {
      super(new NamedRole());
    }
  }

  @Command(
      name = "put",
      description = "Create a role, or change some of its fields.",
      footer = "pawl role put approle/billing token_policies=billing token_ttl=1h")
  static final class Put extends Verbs.Post {
    Put() {
      super(new NamedRole(), "", "stored");
    }
  }

  @Command(
      name = "delete",
      description = "Delete a role. Its tokens stay valid until they expire.",
      footer = "pawl role delete approle/billing")
  static final class Delete extends Verbs.Delete {
    Delete() {
      super(new NamedRole());
    }
  }

  @Command(
      name = "id",
      description = "Print an AppRole's role ID.",
      footer = "pawl role id approle/billing")
  static final class PrintRoleId extends ClusterCommand {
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
