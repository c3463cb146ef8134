// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.app.api.error.RequestError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --in} option: reads a file, or standard input by default. */
public final class ValueInput {
  /** The size of the largest request. */
  public static final int MAX_TEXT_LENGTH = 2 << 20;

  @Option(names = "--in", paramLabel = "FILE", description = "Input file. Default: standard input.")
  private @Nullable Path file;

  /** Reads the entire input. */
  public byte[] read(Console console, int maxLength) {
    return read(file, console, maxLength);
  }

  /** Reads a credential without surrounding whitespace. A terminal prompts for it and hides it. */
  @SuppressWarnings("SystemConsoleNull") // Console.isTerminal() needs Java 22.
  public String readSecret(Console console, String prompt) {
    java.io.Console terminal = System.console();
    if (file == null && terminal != null && console.in().equals(System.in)) {
      char[] typed = terminal.readPassword("%s: ", prompt);
      return typed == null ? "" : new String(typed).strip();
    }
    return readText(console).strip();
  }

  /** Reads the entire input as UTF-8. */
  public String readText(Console console) {
    return readText(file, console);
  }

  /** Reads {@code file}, or standard input if it is null, as UTF-8. */
  public static String readText(@Nullable Path file, Console console) {
    return Bytes.wrap(read(file, console, MAX_TEXT_LENGTH))
        .decodeUtf8()
        .orElseThrow(() -> CoreError.INPUT_MALFORMED.fault("The input is not UTF-8 text."));
  }

  /** Reads {@code file}, or standard input if it is null. */
  public static byte[] read(@Nullable Path file, Console console, int maxLength) {
    try (InputStream source = file == null ? console.in() : new FileInputStream(file.toFile())) {
      byte[] bytes = source.readNBytes(maxLength);
      if (source.read() >= 0) {
        throw RequestError.VALUE_TOO_LARGE.fault("The input exceeds %s bytes.", maxLength);
      }
      return bytes;
    } catch (IOException e) {
      throw new Fault(RequestError.FILE_UNREADABLE, e.getMessage() + ".", e);
    }
  }
}
