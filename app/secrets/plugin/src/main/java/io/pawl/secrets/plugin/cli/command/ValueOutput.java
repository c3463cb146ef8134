// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --out} option: writes to a file, or standard output by default. Files are created
 * readable only by their owner.
 */
public final class ValueOutput {
  private static final Path STANDARD_OUTPUT = Path.of("/dev/stdout");

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Output file. Default: standard output.")
  private @Nullable Path file;

  /**
   * Checks that JSON and a value's raw bytes would not share standard output.
   *
   * @throws IllegalArgumentException if they would
   */
  @CanIgnoreReturnValue
  public ValueOutput requireFileFor(PawlCommand command) {
    checkArgument(
        isFile() || !command.isJson(),
        "--json requires --out, because the value would also go to standard output.");
    return this;
  }

  /** Returns whether the bytes go to a file, leaving standard output free for a summary. */
  public boolean isFile() {
    return file != null && !file.equals(STANDARD_OUTPUT);
  }

  /** Writes the content of an output. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Writes the bytes, replacing the file if it exists. */
  public void write(Console console, byte[] bytes) {
    write(console, out -> out.write(bytes), true);
  }

  /**
   * Writes content of any length, but fails with {@code FILE_EXISTS} rather than replace a file.
   */
  public void create(Console console, Content content) {
    write(console, content, false);
  }

  private void write(Console console, Content content, boolean mayReplace) {
    try {
      if (file == null || !isFile()) {
        content.writeTo(console.out());
      } else if (isStream(file)) {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
          content.writeTo(out);
        }
      } else if (mayReplace) {
        writeAtomically(
            Files.exists(file) ? file.toRealPath() : file, content, StandardCopyOption.ATOMIC_MOVE);
      } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw SecretCliError.FILE_EXISTS.fault("%s already exists.", file);
      } else {
        writeAtomically(file, content);
      }
    } catch (IOException e) {
      Path target = file == null ? STANDARD_OUTPUT : file;
      throw CliError.OUTPUT_FAILED.fault(e, "%s: %s.", target, e);
    }
  }

  /** The file appears only when it is complete and on disk. */
  static void writeAtomically(Path file, Content content, CopyOption... move) throws IOException {
    Path directory = file.toAbsolutePath().resolveSibling("");
    // Only its owner can read a temporary file.
    Path temp = Files.createTempFile(directory, ".", ".pawl-tmp");
    // SIGINT and SIGTERM skip finally blocks.
    temp.toFile().deleteOnExit();
    try (OutputStream out =
        Files.newOutputStream(temp, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      content.writeTo(out);
      DurableFile.sync(temp);
      Files.move(temp, file, move);
      DurableFile.sync(directory);
    } finally {
      Files.deleteIfExists(temp);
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
}
