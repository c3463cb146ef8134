// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.TextTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.admin.Results.Changed;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What mounts and login methods have in common. Each kind has its own table below {@code sys/}. */
final class MountVerbs {
  private MountVerbs() {}

  static final class ListAll extends SecretStoreCommand {
    private final String table;
    private final String visibleSection;

    /**
     * Takes the table's path, and its section in the response of {@code sys/internal/ui/mounts}.
     */
    ListAll(String table, String visibleSection) {
      this.table = table;
      this.visibleSection = visibleSection;
    }

    private record Row(String path, String type, String accessor, String description) {
      static Row of(String path, Data mount) {
        String version = mount.object("options").string("version");
        String type = mount.string("type") + (version.isEmpty() ? "" : "-v" + version);
        return new Row(path, type, mount.string("accessor"), mount.string("description"));
      }
    }

    private record Listing(List<Row> mounts) {
      @Override
      public String toString() {
        return TextTable.format(
            "PATH, TYPE, ACCESSOR, DESCRIPTION",
            mounts,
            row -> List.of(row.path(), row.type(), row.accessor(), row.description()));
      }
    }

    @Override
    protected Stream<Listing> run(PawlClient pawl, Console console) {
      Data all = read(pawl.vaultApi());
      Stream<String> paths = all.fields().keySet().stream().map(Object::toString);
      return Stream.of(new Listing(paths.map(path -> Row.of(path, all.object(path))).toList()));
    }

    /** Reads the whole table or, if the caller may not, the entries that it has access to. */
    private Data read(VaultApiClient api) {
      try {
        return api.read(table).orElse(Data.EMPTY);
      } catch (Fault e) {
        if (e.sentinel() != RequestError.NOT_PERMITTED) {
          throw e;
        }
        return api.read("sys/internal/ui/mounts").orElse(Data.EMPTY).object(visibleSection);
      }
    }
  }

  static final class Add extends FieldsCommand {
    @Parameters(index = "0", paramLabel = "TYPE", description = "One of the types above.")
    private String type = "";

    @Option(names = "--path", paramLabel = "PATH", description = "Where to add it. Default: TYPE.")
    private @Nullable String path;

    private final UnaryOperator<String> locate;

    /** Takes a function from the mount's path to that of its entry in the table. */
    Add(UnaryOperator<String> locate) {
      this.locate = locate;
    }

    @Override
    protected Stream<Changed> run(PawlClient pawl, Console console) {
      String target = locate.apply(path == null ? type : path);
      Map<String, Object> config = fields(console);
      Object description = Objects.requireNonNullElse(config.remove("description"), "");
      pawl.vaultApi()
          .write(target, Map.of("type", type, "description", description, "config", config));
      return Stream.of(new Changed("added", target));
    }
  }

  static final class Remove extends Verbs.Delete {
    @Option(names = "--yes", description = "Confirm the removal, which cannot be undone.")
    private boolean yes;

    Remove(Resource resource) {
      super(resource);
    }

    @Override
    protected void checkUsage() {
      if (!yes) {
        throw usageError(
            "Nothing was removed. To delete it permanently with all its data, run again with --yes.");
      }
    }
  }
}
