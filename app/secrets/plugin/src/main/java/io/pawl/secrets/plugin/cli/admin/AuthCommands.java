// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

@Command(description = "Manage login methods.", footer = "pawl auth list")
public final class AuthCommands extends Noun {
  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(
            "list",
            new MountVerbs.ListAll("sys/auth", "auth"),
            "List the login methods.",
            "pawl auth list"),
        verb(
            "add",
            new MountVerbs.Add(path -> "sys/auth/" + MountPaths.loginMethod(path)),
            "Add a login method of type oidc, approle, jwt or kubernetes. It takes the fields of `tune`.",
            "pawl auth add approle"),
        verb(
            "tune",
            new Verbs.Configure(new NamedMethod("sys/auth/"), "/tune"),
            "Show or change a login method's description, TTLs and visibility.",
            "pawl auth tune oidc listing_visibility=unauth"),
        verb(
            "config",
            new Verbs.Configure(new NamedMethod("auth/"), "/config"),
            "Show or replace the whole configuration of a login method's identity provider.",
            "pawl auth config jwt jwt_validation_pubkeys=@issuer.pem"),
        verb(
            "remove",
            new MountVerbs.Remove(new NamedMethod("sys/auth/")),
            "Remove a login method with its roles, and revoke its tokens.",
            "pawl auth remove approle --yes"));
  }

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
}
