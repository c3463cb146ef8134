// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteStreams;
import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.ApiError;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --in} option: reads a file, or standard input by default. */
public final class ValueInput {
  /** The size of the largest request. */
  public static final int MAX_TEXT_LENGTH = 2 << 20;

  private static final Path STANDARD_INPUT = Path.of("/dev/stdin");

  @Option(names = "--in", paramLabel = "FILE", description = "Input file. Default: standard input.")
  private @Nullable Path file;

  public boolean isFile() {
    return file != null;
  }

  /** Whether the user would have to type the input. */
  public boolean isTerminal(Console console) {
    return isTerminal(file, console);
  }

  private static boolean isTerminal(@Nullable Path file, Console console) {
    return (file == null || file.equals(STANDARD_INPUT)) && console.terminals().in();
  }

  /**
   * Parses arguments of the form {@code FIELD=VALUE}. As in Vault's CLI, the value {@code @FILE}
   * reads a file, {@code -} reads standard input, and {@code \@} escapes a leading {@code @}.
   *
   * @throws IllegalArgumentException if one is malformed. The message never quotes a value
   */
  public static Map<String, String> fields(
      List<String> arguments, EmptyInput empty, Console console) {
    checkArgument(
        arguments.stream().noneMatch(argument -> argument.matches("[^=]+={2,}")),
        "An argument looks like a value in Base64 without a field name. Specify FIELD=VALUE,"
            + " or FIELD=- for a value that consists of equals signs.");
    Map<String, String> fields =
        parse(arguments, (name, source) -> readField(name, source, console));
    if (fields.values().stream().anyMatch(value -> EmptyInput.isEmpty(value.getBytes(UTF_8)))) {
      // The name is not quoted, because a misplaced secret in Base64 looks like FIELD=.
      empty.requireAllowed("A field is empty, or a value in Base64 lacks its field name");
    }
    return fields;
  }

  /**
   * Parses the syntax of {@link #fields}, but drops a file's trailing whitespace, which no setting
   * needs.
   */
  public static Map<String, String> settings(List<String> arguments, Console console) {
    return parse(arguments, (name, source) -> readField(name, source, console).stripTrailing());
  }

  private static Map<String, String> parse(
      List<String> arguments, BiFunction<String, @Nullable Path, String> reader) {
    checkArgument(
        arguments.stream().filter(argument -> argument.matches("[^=]+=-")).count() <= 1,
        "Only one field can be read from standard input.");
    Map<String, String> fields = new LinkedHashMap<>();
    for (String argument : arguments) {
      int separator = argument.indexOf('=');
      checkArgument(separator > 0, "Specify each field as FIELD=VALUE.");
      String name = argument.substring(0, separator);
      checkArgument(!fields.containsKey(name), "%s is repeated. Specify each field once.", name);
      fields.put(name, fieldValue(name, argument.substring(separator + 1), reader));
    }
    return fields;
  }

  private static String fieldValue(
      String name, String value, BiFunction<String, @Nullable Path, String> reader) {
    if (value.equals("-")) {
      return reader.apply(name, null);
    }
    if (!value.startsWith("@")) {
      return value.startsWith("\\@") ? value.substring(1) : value;
    }
    // The text may be a password that happens to start with @, so the error does not repeat it.
    Path source = Path.of(value.substring(1));
    checkArgument(
        Files.isReadable(source),
        "Cannot read the file for %s. If its value starts with @, write \\@ instead.",
        name);
    return reader.apply(name, source);
  }

  /** Reads the entire input. */
  public byte[] read(Console console, int maxLength) {
    return read(file, console, maxLength);
  }

  /** Reads a credential without surrounding whitespace. A terminal prompts for it and hides it. */
  public String readSecret(Console console, String prompt) {
    return decode(readOrPrompt(file, console, prompt)).strip();
  }

  /** Reads the exact bytes of a value to store. A terminal prompts for it and hides it. */
  public byte[] readValue(String name, EmptyInput empty, Console console) {
    byte[] value = readOrPrompt(file, console, "Value of " + name);
    if (EmptyInput.isEmpty(value)) {
      empty.requireAllowed("The input for %s is empty".formatted(name));
    }
    return value;
  }

  private static String readField(String name, @Nullable Path file, Console console) {
    return decode(readOrPrompt(file, console, "Value of " + name));
  }

  private static byte[] readOrPrompt(@Nullable Path file, Console console, String prompt) {
    return isTerminal(file, console)
        ? SecretPrompt.read(console, prompt)
        : read(file, console, ValueApi.MAX_VALUE_LENGTH);
  }

  /** Reads the entire input as UTF-8. */
  public String readText(Console console) {
    return readText(file, console);
  }

  /** Reads {@code file}, or standard input if it is null, as UTF-8. */
  public static String readText(@Nullable Path file, Console console) {
    return decode(read(file, console, MAX_TEXT_LENGTH));
  }

  private static String decode(byte[] bytes) {
    return Bytes.wrap(bytes)
        .decodeUtf8()
        .orElseThrow(() -> CoreError.INPUT_MALFORMED.fault("The input is not UTF-8 text."));
  }

  /** Reads {@code file}, or standard input if it is null. */
  public static byte[] read(@Nullable Path file, Console console, int maxLength) {
    try (InputStream source = file == null ? console.in() : new FileInputStream(file.toFile())) {
      // On Java 17, FileInputStream.readNBytes seeks, which fails if the file is a pipe.
      byte[] bytes = ByteStreams.toByteArray(ByteStreams.limit(source, maxLength + 1L));
      if (bytes.length > maxLength) {
        throw ApiError.VALUE_TOO_LARGE.fault("The input exceeds %s bytes.", maxLength);
      }
      return bytes;
    } catch (IOException e) {
      throw new Fault(RequestError.FILE_UNREADABLE, e.getMessage() + ".", e);
    }
  }
}
