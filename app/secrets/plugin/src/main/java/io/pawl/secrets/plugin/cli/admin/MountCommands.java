// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

@Command(description = "Manage KV and transit mounts.", footer = "pawl mount list")
public final class MountCommands extends Noun {
  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(
            "list",
            new MountVerbs.ListAll("sys/mounts", "secret"),
            "List the mounts that you have access to.",
            "pawl mount list"),
        verb(
            "add",
            new MountVerbs.Add(path -> "sys/mounts/" + MountPaths.mount(path)),
            "Add a mount of type kv-v2, kv-v1 or transit. It takes the fields of `tune`.",
            "pawl mount add kv-v2 --path billing"),
        verb(
            "tune",
            new Verbs.Configure(new NamedMount("sys/mounts/"), "/tune"),
            "Show or change a mount's description and TTLs.",
            "pawl mount tune billing description=Invoices"),
        verb(new Config()),
        verb(
            "remove",
            new MountVerbs.Remove(new NamedMount("sys/mounts/")),
            "Remove a mount, and permanently delete its values or keys.",
            "pawl mount remove billing --yes"));
  }

  private static final class NamedMount extends Resource {
    @Parameters(index = "0", paramLabel = "PATH", description = "Path of the mount.")
    private String name = "";

    private final String prefix;

    NamedMount(String prefix) {
      super(AccessError.MOUNT_UNKNOWN);
      this.prefix = prefix;
    }

    @Override
    String path() {
      return prefix + MountPaths.mount(name);
    }
  }

  @Command(
      name = "config",
      description = "Show or change a kv-v2 mount's retention and check-and-set settings.",
      footer = "pawl mount config billing max_versions=20")
  static final class Config extends Verbs.Configure {
    Config() {
      super(new NamedMount(""), "/config");
    }

    /** Requires kv-v2, because in kv-v1 the request would overwrite the value named config. */
    @Override
    void check(VaultApiClient api, Resource mount) {
      Data found = mount.read(api, "sys/internal/ui/mounts/" + mount.path());
      if (!found.object("options").string("version").equals("2")) {
        throw usageError(mount.path() + " is not a kv-v2 mount, so it has no such settings.");
      }
    }
  }
}
