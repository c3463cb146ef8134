// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.admin;

import io.pawl.app.api.error.AccessError;
import io.pawl.app.cli.command.MountPaths;
import io.pawl.app.cli.command.PawlCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description = "Manage login methods.",
    footer = "pawl auth list",
    subcommands = {
      AuthCommands.ListAll.class,
      AuthCommands.Add.class,
      AuthCommands.Tune.class,
      AuthCommands.Config.class,
      AuthCommands.Remove.class
    })
public final class AuthCommands extends PawlCommand {

  private static final class NamedMethod extends Resource {
    @Parameters(index = "0", paramLabel = "METHOD", description = "Path of the login method.")
    private String name = "";

    private final String prefix;

    NamedMethod(String prefix) {
      super(AccessError.LOGIN_METHOD_UNKNOWN);
      this.prefix = prefix;
    }

    @Override
    String path() {
      return prefix + MountPaths.loginMethod(name);
    }
  }

  @Command(name = "list", description = "List the login methods.", footer = "pawl auth list")
  static final class ListAll extends MountVerbs.ListAll {
    ListAll() {
      super("sys/auth", "auth");
    }
  }

  @Command(
      name = "add",
      description =
          "Add a login method of type oidc, approle, jwt or kubernetes. It takes the fields of `tune`.",
      footer = "pawl auth add approle")
  static final class Add extends MountVerbs.Add {
    Add() {
      super(path -> "sys/auth/" + MountPaths.loginMethod(path));
    }
  }

  @Command(
      name = "tune",
      description = "Show or change a login method's description, TTLs and visibility.",
      footer = "pawl auth tune oidc listing_visibility=unauth")
  static final class Tune extends Verbs.Configure {
    Tune() {
      super(new NamedMethod("sys/auth/"), "/tune");
    }
  }

  @Command(
      name = "config",
      description =
          "Show or replace the whole configuration of a login method's identity provider.",
      footer = "pawl auth config jwt jwt_validation_pubkeys=@issuer.pem")
  static final class Config extends Verbs.Configure {
    Config() {
      super(new NamedMethod("auth/"), "/config");
    }
  }

  @Command(
      name = "remove",
      description = "Remove a login method with its roles, and revoke its tokens.",
      footer = "pawl auth remove approle --yes")
  static final class Remove extends MountVerbs.Remove {
    Remove() {
      super(new NamedMethod("sys/auth/"));
    }
  }
}
