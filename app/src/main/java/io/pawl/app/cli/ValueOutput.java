// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --out} option: writes to a file, or standard output by default. Files are created
 * readable only by their owner.
 */
final class ValueOutput {
  private static final Path STANDARD_OUTPUT = Path.of("/dev/stdout");

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Output file. Default: standard output.")
  private @Nullable Path file;

  /** Returns whether the bytes go to a file, leaving standard output free for a summary. */
  boolean isFile() {
    return file != null && !file.equals(STANDARD_OUTPUT);
  }

  void write(Console console, byte[] bytes) {
    if (file == null || !isFile()) {
      console.write(bytes);
      return;
    }
    try {
      if (isStream(file)) {
        Files.write(file, bytes, StandardOpenOption.APPEND);
      } else {
        Path target = Files.exists(file) ? file.toRealPath() : file;
        DurableFile.replacePrivately(target, Bytes.wrap(bytes));
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /**
   * Returns whether the file must be appended to rather than replaced, because another process has
   * it open: a pipe, a device, or a descriptor link such as {@code /dev/fd/3}.
   */
  private static boolean isStream(Path file) {
    Path absolute = file.toAbsolutePath();
    return Files.exists(file)
        && (!Files.isRegularFile(file)
            || (Files.isSymbolicLink(file)
                && (absolute.startsWith("/dev") || absolute.startsWith("/proc"))));
  }

  private Fault failure(IOException e) {
    return new Fault(Sentinel.OUTPUT_FAILED, "%s: %s.".formatted(file, e), e);
  }
}
