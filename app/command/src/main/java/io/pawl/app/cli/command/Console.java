// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.base.CharMatcher;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The standard streams. Text is always written as UTF-8, because the platform charset could mangle
 * value names.
 *
 * @param home the directory for saved tokens; empty if none may be read or saved
 * @param launcherPipe where the launcher reads the script of {@code pawl exec}
 */
public record Console(
    InputStream in,
    OutputStream out,
    OutputStream err,
    Terminals terminals,
    Optional<Path> home,
    Optional<Path> launcherPipe) {

  /** Which of the standard streams are terminals. */
  public record Terminals(boolean in, boolean out, boolean err) {
    public static final Terminals NONE = new Terminals(false, false, false);

    /**
     * Asks the launcher, because {@link System#console()} does not tell the streams apart, and on
     * Java 22 to 24 exists even without a terminal.
     */
    private static Terminals fromLauncher() {
      return new Terminals(
          Boolean.getBoolean("pawl.stdin.terminal"),
          Boolean.getBoolean("pawl.stdout.terminal"),
          Boolean.getBoolean("pawl.stderr.terminal"));
    }
  }

  /** Creates a console without access to the user's saved tokens. */
  public Console(InputStream in, OutputStream out, OutputStream err) {
    this(in, out, err, Terminals.NONE, Optional.empty(), Optional.empty());
  }

  public static Console system() {
    return new Console(
        System.in,
        new FileOutputStream(FileDescriptor.out),
        new FileOutputStream(FileDescriptor.err),
        Terminals.fromLauncher(),
        Optional.ofNullable(System.getenv("HOME")).filter(home -> !home.isEmpty()).map(Path::of),
        Optional.ofNullable(System.getenv("PAWL_EXEC_PIPE")).map(Path::of));
  }

  /**
   * Writes to standard output and flushes, because a streaming command may not write again for a
   * long time.
   *
   * @throws Fault {@code OUTPUT_FAILED} if the disk is full or the reader has closed the pipe
   */
  public void write(byte[] bytes) {
    try {
      out.write(bytes);
      out.flush();
    } catch (IOException e) {
      throw CliError.OUTPUT_FAILED.fault(e, "Cannot write to standard output: %s.", e.getMessage());
    }
  }

  /** Prints a line to standard output. */
  public void print(String line) {
    write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Prints a record as a one-line JSON object whose first field is {@code schema}. */
  public void print(String schema, Record fields) {
    print("{\"schema\":\"%s/1\",%s".formatted(schema, Json.writeLine(fields).substring(1)));
  }

  /** Prints a message to standard error, collapsed to a single line. */
  public void warn(String message) {
    CharMatcher separators = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    try {
      err.write(
          (separators.trimAndCollapseFrom(message, ' ') + "\n").getBytes(StandardCharsets.UTF_8));
      err.flush();
    } catch (IOException e) {
      // There is nowhere left to report this. The exit code still signals the original failure.
    }
  }
}
