// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Streams;
import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.WriteResult;
import io.pawl.secrets.plugin.cli.command.EmptyInput;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import io.pawl.secrets.plugin.cli.command.ValueOutput;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that store and read values. */
public final class ValueCommands {
  static final String FIELD_HELP =
      "A field. FIELD=@FILE reads it from a file, and FIELD=- from standard input, including any final newline. Both keep a secret off the command line.";

  private ValueCommands() {}

  /** A command that operates on a single value. */
  abstract static class SingleValueCommand extends SecretStoreCommand {
    @Parameters(
        index = "0",
        paramLabel = "PATH",
        description = "Path of the value, starting with its mount, such as secret/app/db.")
    String path = "";

    @Override
    protected void checkUsage() {
      rejectFieldAsName();
    }
  }

  /** A command that operates on all values under a prefix. */
  abstract static class PrefixCommand extends SecretStoreCommand {
    @Parameters(
        paramLabel = "PREFIX",
        description =
            "Include the values whose paths start with PREFIX. It starts with a mount, such as secret/.")
    String prefix = "";
  }

  /** A command that modifies a single value, optionally with a compare-and-swap. */
  abstract static class WriteCommand extends SingleValueCommand {
    @Option(
        names = "--if-version",
        paramLabel = "VERSION",
        description = "Fail unless the value is at this version. 0 means that it must not exist.")
    private @Nullable Long version;

    private record Changed(String outcome, String name, long version) {
      @Override
      public String toString() {
        return "%s: %s, version %s".formatted(outcome, name, version);
      }
    }

    abstract WriteResult change(PawlClient pawl, Condition condition, Console console);

    @Override
    protected final Stream<Changed> run(PawlClient pawl, Console console) {
      WriteResult.Written done = change(pawl, condition(pawl), console).orThrow();
      String outcome = this instanceof Delete ? "deleted" : "stored";
      return Stream.of(new Changed(outcome, path, done.version()));
    }

    /**
     * Translates {@code --if-version} into a condition on the revision, which is what the cluster
     * compares: unlike version numbers, revisions are never reused.
     */
    private Condition condition(PawlClient pawl) {
      if (version == null) {
        return Condition.NONE;
      }
      long expected = version;
      if (expected == 0) {
        return Condition.ABSENT;
      }
      ValueApi.Version current = Streams.findLast(pawl.history(path).stream()).orElse(null);
      if (current == null || current.deleted()) {
        throw KvError.VERSION_MISMATCH.fault(
            "%s does not exist, but version %s was expected.", path, expected);
      }
      if (current.version() != expected) {
        throw KvError.VERSION_MISMATCH.fault(
            "%s is at version %s, not %s.", path, current.version(), expected);
      }
      return new Condition(Long.parseLong(current.etag()));
    }
  }

  @Command(
      description = {
        "Store a value of up to 1 MiB. The cluster encrypts it.",
        "A file or a pipe is stored exactly, including any final newline. A terminal prompts for one line, and hides it.",
        "With FIELD=VALUE or --dotenv, the value is a JSON object with exactly those fields."
      },
      footer = "pawl put secret/app/db user=billing password=@password")
  public static final class Put extends WriteCommand {
    @Parameters(index = "1..*", paramLabel = "FIELD=VALUE", description = FIELD_HELP)
    private List<String> fields = new ArrayList<>();

    @Mixin private final ValueInput input = new ValueInput();
    @Mixin private final EmptyInput empty = new EmptyInput();

    @Option(names = "--dotenv", description = "Store the variables of a .env file as fields.")
    private boolean dotenv;

    @Option(
        names = "--type",
        paramLabel = "MEDIA_TYPE",
        description =
            "Content-Type to return to HTTP clients. Default: application/json for fields, or else application/octet-stream.")
    private @Nullable String type;

    @Override
    protected void checkUsage() {
      super.checkUsage();
      if (!fields.isEmpty() && (dotenv || input.isFile())) {
        throw usageError("FIELD=VALUE cannot be combined with --in or --dotenv.");
      }
    }

    @Override
    WriteResult change(PawlClient pawl, Condition condition, Console console) {
      if (fields.isEmpty() && !dotenv) {
        byte[] bytes = input.readValue(path, empty, console);
        return pawl.put(
            path, bytes, requireNonNullElse(type, "application/octet-stream"), condition);
      }
      if (dotenv && input.isTerminal(console)) {
        throw usageError(
            "A terminal would show the secrets. With --dotenv, use --in FILE or a pipe.");
      }
      Map<String, String> object =
          dotenv
              ? Dotenv.parse(input.readText(console))
              : parseArgument(() -> ValueInput.fields(fields, empty, console));
      if (object.isEmpty()) {
        empty.requireAllowed("The input has no variables");
      }
      byte[] json = Json.write(object).getBytes(UTF_8);
      return pawl.put(path, json, requireNonNullElse(type, "application/json"), condition);
    }
  }

  @Command(
      description =
          "Delete a value. On KV version 2, `pawl undo` can restore it. On version 1, it is gone for good.",
      footer = "pawl delete secret/app/db/password --if-version 3")
  public static final class Delete extends WriteCommand {
    @Option(names = "--history", description = "Permanently delete all of its versions.")
    private boolean history;

    @Override
    WriteResult change(PawlClient pawl, Condition condition, Console console) {
      return history ? pawl.deleteWithHistory(path, condition) : pawl.delete(path, condition);
    }
  }

  @Command(
      description = "Restore a value's previous version, or undelete it. Creates a new version.",
      footer = "pawl undo secret/app/db/password")
  public static final class Undo extends WriteCommand {
    @Override
    WriteResult change(PawlClient pawl, Condition condition, Console console) {
      return pawl.undo(path, condition);
    }
  }

  @Command(
      description = {
        "Print a value exactly as it was stored, without adding a newline.",
        "PATH//FIELD prints one field of a JSON object."
      },
      footer = "pawl get secret/app/db/password --out password")
  public static final class Get extends SingleValueCommand {
    @Mixin private final ValueOutput output = new ValueOutput();

    @Option(
        names = "--version",
        paramLabel = "VERSION",
        description = "Version to read. Default: the current version.")
    private @Nullable Long version;

    @Option(names = "--dotenv", description = "Print the fields of a JSON object as a .env file.")
    private boolean dotenv;

    private record Written(String name, long version, int bytes) {
      @Override
      public String toString() {
        return "%s, version %s: %s bytes".formatted(name, version, bytes);
      }
    }

    @Override
    protected Stream<Written> run(PawlClient pawl, Console console) {
      parseArgument(() -> output.requireFileFor(this));
      ValueReference reference = ValueReference.parse(path);
      if (dotenv && !reference.field().isEmpty()) {
        throw usageError("--dotenv prints all fields, so omit //FIELD.");
      }
      PawlClient.Value value =
          version == null
              ? pawl.get(reference.path()).orElseThrow(reference::noSuchValue)
              : pawl.get(reference.path(), version)
                  .orElseThrow(
                      () ->
                          KvError.VERSION_UNKNOWN.fault(
                              "%s has no version %s.", reference.path(), version));
      Bytes content =
          dotenv ? Bytes.utf8(Dotenv.format(reference.fieldsOf(value))) : reference.select(value);
      output.write(console, content.toArray());
      return output.isFile()
          ? Stream.of(new Written(reference.path(), value.version(), content.length()))
          : Stream.empty();
    }
  }

  /** The metadata of one version of a value. */
  private record Version(
      String name,
      long version,
      int bytes,
      String type,
      Instant stored,
      boolean deleted,
      long keyId) {

    /** The path comes last because it may contain spaces. */
    static String columns(Object version, Object bytes, Object stored, String path) {
      return "%-7s  %7s  %-20s  %s".formatted(version, bytes, stored, path);
    }

    static Version of(ValueApi.Version metadata) {
      return new Version(
          metadata.name(),
          metadata.version(),
          metadata.length(),
          metadata.type(),
          metadata.stored().truncatedTo(ChronoUnit.SECONDS),
          metadata.deleted(),
          metadata.key());
    }

    @Override
    public String toString() {
      return columns(version, deleted ? "deleted" : bytes, stored, name);
    }
  }

  /** Labels the columns of {@link Version} on a terminal. A script gets only the rows. */
  private static void printHeader(Console console, boolean isJson) {
    if (console.terminals().out() && !isJson) {
      console.print(Version.columns("VERSION", "BYTES", "MODIFIED", "PATH"));
    }
  }

  @Command(
      description = "List values, showing version, size in bytes, modification time and path.",
      footer = "pawl list secret/app/")
  public static final class ListValues extends PrefixCommand {
    @Override
    protected Stream<Version> run(PawlClient pawl, Console console) {
      Iterator<ValueApi.Version> values = pawl.list(prefix).iterator();
      if (values.hasNext()) {
        printHeader(console, isJson());
      }
      return Streams.stream(values).map(Version::of);
    }
  }

  @Command(
      description = "List a value's versions, oldest first. By default, ten are retained.",
      footer = "pawl history secret/app/db/password")
  public static final class History extends SingleValueCommand {
    @Override
    protected Stream<Version> run(PawlClient pawl, Console console) {
      List<ValueApi.Version> versions = pawl.history(path);
      if (versions.isEmpty()) {
        throw KvError.VALUE_UNKNOWN.fault(path + " does not exist.");
      }
      printHeader(console, isJson());
      return versions.stream().map(Version::of);
    }
  }

  @Command(
      description = {
        "Store and delete multiple values in one atomic transaction.",
        "The input is the HTTP API's JSON document, with paths that all start with the same mount:",
        "{\"changes\": [{\"put\": \"secret/app/db/user\", \"text\": \"billing\"}, {\"delete\":"
            + " \"secret/app/db/old\"}]}"
      },
      footer = "pawl apply changes.json")
  public static final class Apply extends SecretStoreCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "FILE",
        description = "JSON file listing the changes. Default: standard input.")
    private @Nullable Path file;

    private record Applied(long revision, int changes) {
      @Override
      public String toString() {
        return "%s changes, revision %s".formatted(changes, revision);
      }
    }

    @Override
    protected Stream<Applied> run(PawlClient pawl, Console console) {
      byte[] json = ValueInput.read(file, console, ValueInput.MAX_TEXT_LENGTH);
      List<ValueApi.Change> changes = Json.read(json, ValueApi.Transaction.class).changes();
      return Stream.of(new Applied(pawl.apply(changes).orThrow().revision(), changes.size()));
    }
  }

  @Command(
      description = {
        "Print changes to values as they are committed, until interrupted.",
        "Each line shows the revision, the kind of change (stored or deleted), the version and the"
            + " path."
      },
      footer = "pawl watch secret/app/ --from 17")
  public static final class Watch extends PrefixCommand {
    @Option(
        names = "--from",
        paramLabel = "REVISION",
        description = "Start after this revision. Default: the current revision.")
    private @Nullable Long from;

    private record Event(long revision, String change, String name, long version) {
      static Event of(PawlClient.Event event) {
        String change = event.deleted() ? "deleted" : "stored";
        return new Event(event.revision(), change, event.name(), event.version());
      }

      @Override
      public String toString() {
        return "%s %s %s %s".formatted(revision, change, version, name);
      }
    }

    @Override
    protected Stream<Event> run(PawlClient pawl, Console console) {
      return (from == null ? pawl.watch(prefix) : pawl.watch(prefix, from)).map(Event::of);
    }
  }
}
