// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.admin.Results.Names;
import io.pawl.secrets.plugin.cli.admin.Results.Text;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import io.pawl.secrets.plugin.cli.command.ValueOutput;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = "Manage transit keys, and encrypt small messages with them.",
    footer = "pawl transit list")
public final class TransitCommands extends Noun {
  @Override
  List<CommandSpec> verbs() {
    return List.of(
        verb(new ListAll()),
        verb(
            "get",
            new Verbs.Get(new NamedKey()),
            "Show a key's versions and settings.",
            "pawl transit get orders"),
        verb(
            "create",
            new Verbs.Post(new NamedKey(), "", "stored"),
            "Create a key, unless it exists.",
            "pawl transit create orders"),
        verb(
            "config",
            new Verbs.Post(new NamedKey(), "/config", "configured"),
            "Change a key's settings.",
            "pawl transit config orders auto_rotate_period=30d"),
        verb(
            "rotate",
            new Verbs.Post(new NamedKey(), "/rotate", "rotated"),
            "Add a version to a key, and encrypt under it from now on.",
            "pawl transit rotate orders"),
        verb(
            "trim",
            new Verbs.Post(new NamedKey(), "/trim", "trimmed"),
            "Destroy a key's oldest versions.",
            "pawl transit trim orders min_available_version=2"),
        verb(
            "delete",
            new Verbs.Delete(new NamedKey()),
            "Destroy a key, once it is configured with deletion_allowed=true.",
            "pawl transit delete orders"),
        verb(new Encrypt()),
        verb(new Decrypt()),
        verb(new Rewrap()));
  }

  private static final class MountOption {
    @Option(
        names = "--mount",
        paramLabel = "PATH",
        description = "Transit mount. Default: transit/.")
    private String path = "transit";

    String resolve(String endpoint) {
      return MountPaths.mount(path) + "/" + endpoint;
    }
  }

  private static final class NamedKey extends Resource {
    @Parameters(index = "0", paramLabel = "KEY", description = "Name of the key.")
    private String name = "";

    @Mixin private final MountOption mount = new MountOption();

    NamedKey() {
      super(TransitError.TRANSIT_KEY_UNKNOWN);
    }

    @Override
    String path() {
      return pathOf("keys");
    }

    String pathOf(String endpoint) {
      return mount.resolve(endpoint + "/" + name);
    }
  }

  /** A command that sends its input to the cluster, with fields such as associated_data. */
  abstract static class MessageCommand extends FieldsCommand {
    @Mixin private final NamedKey key = new NamedKey();
    @Mixin final ValueInput input = new ValueInput();

    final Data send(PawlClient pawl, Console console, String endpoint, Map<String, ?> message) {
      Map<String, Object> request = fields(console);
      request.putAll(message);
      return pawl.vaultApi().query(key.pathOf(endpoint), request);
    }

    final Map<String, String> ciphertext(Console console) {
      return Map.of("ciphertext", input.readText(console).strip());
    }
  }

  @Command(
      name = "list",
      description = "List the keys of a transit mount.",
      footer = "pawl transit list")
  static final class ListAll extends SecretStoreCommand {
    @Mixin private final MountOption mount = new MountOption();

    @Override
    protected Stream<Names> run(PawlClient pawl, Console console) {
      return Stream.of(
          new Names(MissingMounts.checkedList(pawl.vaultApi(), mount.resolve("keys"))));
    }
  }

  @Command(
      name = "encrypt",
      description = "Encrypt up to 1 MiB, and print the ciphertext.",
      footer = "pawl transit encrypt orders --in card")
  static final class Encrypt extends MessageCommand {
    @Override
    protected Stream<Text> run(PawlClient pawl, Console console) {
      Bytes plaintext = Bytes.wrap(input.read(console, ValueApi.MAX_VALUE_LENGTH));
      Data encrypted = send(pawl, console, "encrypt", Map.of("plaintext", plaintext));
      return Stream.of(new Text(encrypted.string("ciphertext")));
    }
  }

  @Command(
      name = "decrypt",
      description = "Print the plaintext of a ciphertext.",
      footer = "pawl transit decrypt orders --in card.enc")
  static final class Decrypt extends MessageCommand {
    @Mixin private final ValueOutput output = new ValueOutput();

    @Override
    protected Stream<Record> run(PawlClient pawl, Console console) {
      parseArgument(() -> output.requireFileFor(this));
      Data decrypted = send(pawl, console, "decrypt", ciphertext(console));
      output.write(console, Base64.getDecoder().decode(decrypted.string("plaintext")));
      return Stream.empty();
    }
  }

  @Command(
      name = "rewrap",
      description = "Re-encrypt a ciphertext under the key's latest version.",
      footer = "pawl transit rewrap orders --in card.enc")
  static final class Rewrap extends MessageCommand {
    @Override
    protected Stream<Text> run(PawlClient pawl, Console console) {
      Data rewrapped = send(pawl, console, "rewrap", ciphertext(console));
      return Stream.of(new Text(rewrapped.string("ciphertext")));
    }
  }
}
