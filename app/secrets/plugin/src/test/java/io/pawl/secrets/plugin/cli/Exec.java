// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.command.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Runs {@code pawl exec} and then its script, which is much quicker than the real launcher. */
final class Exec {
  private Exec() {}

  static Output run(String... arguments) {
    try {
      Path script = Files.createTempFile("pawl-exec", "");
      script.toFile().deleteOnExit();
      ByteArrayOutputStream err = new ByteArrayOutputStream();
      Console console =
          new Console(
              InputStream.nullInputStream(),
              err,
              err,
              Console.Terminals.NONE,
              Optional.empty(),
              Optional.of(script));
      int code = Pawl.run(console, ObjectArrays.concat("exec", arguments));
      if (code != 0) {
        return new Output(code, "", err.toString(StandardCharsets.UTF_8));
      }
      Process bash = new ProcessBuilder("bash", script.toString()).start();
      String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      bash.getErrorStream().transferTo(err);
      return new Output(
          bash.onExit().join().exitValue(), out, err.toString(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
