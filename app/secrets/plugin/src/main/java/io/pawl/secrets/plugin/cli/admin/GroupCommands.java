// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.TextTable;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.GroupError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.admin.Results.Changed;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = "Give policies to the groups of an identity provider.",
    footer = "pawl group list")
public final class GroupCommands extends Noun {
  private static final String GROUPS = "identity/group/name/";

  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(new ListAll()),
        verb(new Put()),
        verb(
            "delete",
            new Verbs.Delete(new NamedGroup()),
            "Delete a group and its alias. Existing tokens lose its policies immediately.",
            "pawl group delete billing"));
  }

  private static final class NamedGroup extends Resource {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the group.")
    private String name = "";

    NamedGroup() {
      super(GroupError.GROUP_UNKNOWN);
    }

    @Override
    String path() {
      return GROUPS + name;
    }
  }

  @Command(
      name = "list",
      description = "List the groups, with their policies and aliases.",
      footer = "pawl group list")
  static final class ListAll extends SecretStoreCommand {
    private record Row(String name, List<String> policies, String method, String alias) {
      static Row of(Data group) {
        Data alias = group.object("alias");
        return new Row(
            group.string("name"),
            group.strings("policies"),
            alias.string("mount_path"),
            alias.string("name"));
      }
    }

    private record Listing(List<Row> groups) {
      @Override
      public String toString() {
        return TextTable.format(
            "NAME, POLICIES, METHOD, ALIAS",
            groups,
            row ->
                List.of(row.name(), String.join(",", row.policies()), row.method(), row.alias()));
      }
    }

    @Override
    protected Stream<Listing> run(PawlClient pawl, Console console) {
      VaultApiClient api = pawl.vaultApi();
      Stream<Data> groups =
          api.list(GROUPS).stream().flatMap(name -> api.read(GROUPS + name).stream());
      return Stream.of(new Listing(groups.map(Row::of).toList()));
    }
  }

  @Command(
      name = "put",
      description = "Create or change a group and its alias. Whatever you omit stays as it is.",
      footer = "pawl group put billing --policy billing --alias billing-developers")
  static final class Put extends SecretStoreCommand {
    @Mixin private final NamedGroup group = new NamedGroup();

    @Option(
        names = "--policy",
        split = ",",
        paramLabel = "POLICY",
        description = "The group's policies, in place of its current ones. Repeatable.")
    private @Nullable List<String> policies;

    @Option(
        names = "--alias",
        paramLabel = "NAME",
        description =
            "The provider's name for the group, as in the groups claim. A group without one has no members.")
    private @Nullable String alias;

    @Option(
        names = "--method",
        paramLabel = "METHOD",
        description = "Path of the login method that --alias applies to. Default: oidc.")
    private String method = "oidc";

    @Override
    protected Stream<Changed> run(PawlClient pawl, Console console) {
      VaultApiClient api = pawl.vaultApi().warningTo(console::warn);
      if (alias == null) {
        store(api);
      } else {
        storeWithAlias(api, alias);
      }
      return Stream.of(new Changed("stored", group.path()));
    }

    private void store(VaultApiClient api) {
      api.write(
          group.path(), Map.of("type", "external", "policies", Optional.ofNullable(policies)));
    }

    /**
     * Stores the group and its alias, in an order that is safe to interrupt. It looks up the login
     * method first, so that a wrong one changes nothing. It then deletes any different alias before
     * storing the group, so that the old alias's members never receive the new policies. Operators
     * have nothing to gain, so they keep their alias until it is replaced. The caller may be one of
     * them.
     */
    private void storeWithAlias(VaultApiClient api, String name) {
      String path = MountPaths.loginMethod(method) + "/";
      String accessor = api.read("sys/auth").orElse(Data.EMPTY).object(path).string("accessor");
      if (accessor.isEmpty()) {
        throw AccessError.LOGIN_METHOD_UNKNOWN.fault("auth/%s does not exist.", path);
      }
      Data current = api.read(group.path()).orElse(Data.EMPTY);
      Data old = current.object("alias");
      boolean isUnchanged =
          old.string("name").equals(name) && old.string("mount_accessor").equals(accessor);
      boolean mayGain = policies != null && !current.strings("policies").contains("root");
      if (mayGain && !old.string("id").isEmpty() && !isUnchanged) {
        api.delete("identity/group-alias/id/" + old.string("id"));
      }
      store(api);
      try {
        String id = group.read(api).string("id");
        api.write(
            "identity/group-alias",
            Map.of("name", name, "mount_accessor", accessor, "canonical_id", id));
      } catch (Fault e) {
        throw new Fault(
            e.sentinel(),
            "The group was stored, but setting its alias failed, so it may have no members. "
                + e.detail(),
            e);
      }
    }
  }
}
