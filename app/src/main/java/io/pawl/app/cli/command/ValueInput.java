// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --in} option: reads a file, or standard input by default. */
public final class ValueInput {
  @Option(names = "--in", paramLabel = "FILE", description = "Input file. Default: standard input.")
  private @Nullable Path file;

  /** Reads the entire input. */
  public byte[] read(Console console, int maxLength) {
    return read(file, console, maxLength);
  }

  /** Reads {@code file}, or standard input if it is null. */
  public static byte[] read(@Nullable Path file, Console console, int maxLength) {
    try (InputStream source = file == null ? console.in() : new FileInputStream(file.toFile())) {
      byte[] bytes = source.readNBytes(maxLength);
      if (source.read() >= 0) {
        throw new Fault(
            Sentinel.VALUE_TOO_LARGE, "The input exceeds %s bytes.".formatted(maxLength));
      }
      return bytes;
    } catch (IOException e) {
      throw new Fault(Sentinel.FILE_UNREADABLE, e.getMessage() + ".", e);
    }
  }
}
