// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.Progress;
import io.pawl.secrets.client.FileCipher;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueOutput;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for the commands that encrypt and decrypt files under a transit key. */
abstract class FileCommand extends SecretStoreCommand {
  @Option(names = "--key", required = true, paramLabel = "NAME", description = "Transit key.")
  private String key = "";

  @Option(names = "--mount", paramLabel = "PATH", description = "Transit mount. Default: transit/.")
  private String mount = "transit";

  @Option(
      names = "--context",
      paramLabel = "STRING",
      description = "Additional authenticated data. Decryption requires the same string.")
  String context = "";

  @Option(
      names = "--progress",
      negatable = true,
      description = "Show progress on standard error. Default: if that is a terminal.")
  private @Nullable Boolean progress;

  @Option(names = "--in", paramLabel = "FILE", description = "Input file. Default: standard input.")
  private @Nullable File input;

  @Mixin private final ValueOutput output = new ValueOutput();

  abstract void process(FileCipher cipher, InputStream in, OutputStream out) throws IOException;

  @Override
  protected final Stream<Record> run(PawlClient pawl, Console console) throws IOException {
    parseArgument(() -> output.requireFileFor(this));
    FileCipher cipher = pawl.fileCipher(mount, key);
    boolean showsProgress = progress == null ? console.terminals().err() : progress;
    try (Progress display = new Progress(console, showsProgress);
        InputStream in =
            input == null
                ? new MeteredInput(console.in(), 0, display)
                : new MeteredInput(new FileInputStream(input), input.length(), display)) {
      output.create(console, out -> process(cipher, in, out));
    }
    return Stream.empty();
  }

  @Command(
      description = "Encrypt a file or a stream of any size under a transit key.",
      footer = "pawl encrypt --key backups --in db.dump --out db.dump.pawl")
  static final class Encrypt extends FileCommand {
    @Override
    void process(FileCipher cipher, InputStream in, OutputStream out) throws IOException {
      cipher.encrypt(in, out, context);
    }
  }

  @Command(
      description = "Decrypt the output of `pawl encrypt`. Exits with code 14 if it was modified.",
      footer = "pawl decrypt --key backups --in db.dump.pawl --out db.dump")
  static final class Decrypt extends FileCommand {
    @Override
    void process(FileCipher cipher, InputStream in, OutputStream out) throws IOException {
      cipher.decrypt(in, out, context);
    }
  }
}
