// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.base.CharMatcher;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// The standard output and error streams. Text is always written as UTF-8, because the platform
/// charset could mangle it.
public final class Console {
  private final OutputStream out;
  private final OutputStream err;
  private final boolean isErrTerminal;

  public Console(OutputStream out, OutputStream err, boolean isErrTerminal) {
    this.out = out;
    this.err = err;
    this.isErrTerminal = isErrTerminal;
  }

  /// Creates a console that is not a terminal.
  public Console(OutputStream out, OutputStream err) {
    this(out, err, /* isErrTerminal= */ false);
  }

  /// Returns the streams of this process. The launch script, `bin/pawl`, sets a property if
  /// standard error is a terminal. [System#console()] cannot tell that, because it ignores standard
  /// error.
  public static Console system() {
    return new Console(
        new FileOutputStream(FileDescriptor.out),
        new FileOutputStream(FileDescriptor.err),
        Boolean.getBoolean("pawl.stderr.terminal"));
  }

  public OutputStream err() {
    return err;
  }

  /// Whether standard error is a terminal, on which a line can be rewritten.
  boolean isErrTerminal() {
    return isErrTerminal;
  }

  /// Prints a line to standard output, and flushes, because a command may not print again for a
  /// long time.
  ///
  /// @throws Fault `OUTPUT_FAILED` if the disk is full or the reader has closed the pipe
  public void print(String line) {
    try {
      out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      throw CliError.OUTPUT_FAILED.fault(e, "Cannot write to standard output: %s.", e.getMessage());
    }
  }

  /// Prints a record as a one-line JSON object, after a first field such as
  /// `"schema":"pawl.status/1"`. The record must have at least one field.
  public void printJson(String schema, Record fields) {
    String afterOpeningBrace = Json.writeLine(fields).substring(1);
    print("{\"schema\":\"%s/1\",%s".formatted(schema, afterOpeningBrace));
  }

  /// Prints a message to standard error, collapsed to a single line.
  public void warn(String message) {
    CharMatcher separators = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    try {
      err.write(
          (separators.trimAndCollapseFrom(message, ' ') + "\n").getBytes(StandardCharsets.UTF_8));
      err.flush();
    } catch (IOException _) {
      // There is nowhere left to report this. The exit code still signals the original failure.
    }
  }
}
