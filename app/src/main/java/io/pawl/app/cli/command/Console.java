// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.base.CharMatcher;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The standard streams. Text is always UTF-8: the terminal's character set could change names. */
public record Console(InputStream in, OutputStream out, OutputStream err) {

  public static Console ofThisProcess() {
    return new Console(
        System.in,
        new FileOutputStream(FileDescriptor.out),
        new FileOutputStream(FileDescriptor.err));
  }

  /**
   * Writes to the standard output. Nothing is buffered, because the next line may come much later.
   *
   * @throws Fault {@code OUTPUT_FAILED}: the disk is full, or the reader has closed the pipe
   */
  public void write(byte[] bytes) {
    try {
      out.write(bytes);
      out.flush();
    } catch (IOException e) {
      throw new Fault(
          Sentinel.OUTPUT_FAILED,
          "Cannot write to standard output: %s.".formatted(e.getMessage()),
          e);
    }
  }

  /** Prints a line to the standard output. */
  public void print(String line) {
    write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Prints the fields of a record as JSON, after one that says which they are. */
  public void print(String schema, Record fields) {
    print("{\"schema\":\"%s/1\",%s".formatted(schema, Json.write(fields).substring(1)));
  }

  /** Prints one line to the standard error. If that fails, there is no other place to say so. */
  public void warn(String text) {
    CharMatcher gaps = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    try {
      err.write((gaps.trimAndCollapseFrom(text, ' ') + "\n").getBytes(StandardCharsets.UTF_8));
      err.flush();
    } catch (IOException e) {
      // The exit code still tells of the failure.
    }
  }
}
