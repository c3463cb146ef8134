// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.admin.Results.Changed;
import io.pawl.secrets.plugin.cli.admin.Results.Names;
import io.pawl.secrets.plugin.cli.admin.Results.Text;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

@Command(description = "Manage policies.", footer = "pawl policy list")
public final class PolicyCommands extends Noun {
  private static final String POLICIES = "sys/policies/acl/";

  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(new ListAll()),
        verb(new Get()),
        verb(new Put()),
        verb(
            "delete",
            new Verbs.Delete(new NamedPolicy()),
            "Delete a policy.",
            "pawl policy delete billing"));
  }

  private static final class NamedPolicy extends Resource {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the policy.")
    private String name = "";

    NamedPolicy() {
      super(AccessError.POLICY_UNKNOWN);
    }

    @Override
    String path() {
      return POLICIES + name;
    }
  }

  @Command(name = "list", description = "List the policies.", footer = "pawl policy list")
  static final class ListAll extends SecretStoreCommand {
    @Override
    protected Stream<Names> run(PawlClient pawl, Console console) {
      return Stream.of(new Names(pawl.vaultApi().list(POLICIES)));
    }
  }

  @Command(name = "get", description = "Print a policy.", footer = "pawl policy get billing")
  static final class Get extends SecretStoreCommand {
    @Mixin private final NamedPolicy policy = new NamedPolicy();

    @Override
    protected Stream<Text> run(PawlClient pawl, Console console) {
      return Stream.of(new Text(policy.read(pawl.vaultApi()).string("policy")));
    }
  }

  @Command(
      name = "put",
      description =
          "Create or replace a policy, in HCL or JSON. It applies to existing tokens too.",
      footer = "pawl policy put billing --in billing.hcl")
  static final class Put extends SecretStoreCommand {
    @Mixin private final NamedPolicy policy = new NamedPolicy();
    @Mixin private final ValueInput input = new ValueInput();

    @Override
    protected Stream<Changed> run(PawlClient pawl, Console console) {
      pawl.vaultApi().write(policy.path(), Map.of("policy", input.readText(console)));
      return Stream.of(new Changed("stored", policy.path()));
    }
  }
}
