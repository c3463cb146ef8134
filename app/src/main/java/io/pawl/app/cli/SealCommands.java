// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.KekOptions;
import io.pawl.app.client.PawlClient;
import io.pawl.app.vault.Vault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands that encrypt and decrypt files locally with the cluster's keys. */
final class SealCommands {
  private static final int MAX_PLAINTEXT_LENGTH = 64 << 20;

  private SealCommands() {}

  /** A command that needs the KEK in this process. */
  abstract static class LocalCryptoCommand extends ClusterCommand {
    @Mixin private final KekOptions kek = new KekOptions();
    @Mixin private final ValueInput input = new ValueInput();
    @Mixin private final ValueOutput output = new ValueOutput();

    @Option(
        names = "--context",
        paramLabel = "STRING",
        description = "Additional authenticated data. Decryption requires the same string.")
    private String context = "";

    final byte[] read(Console console, int maxLength) {
      requireOutFileForJson(output);
      return input.read(console, maxLength, Sentinel.INPUT_TOO_LARGE);
    }

    final byte[] context() {
      return context.getBytes(StandardCharsets.UTF_8);
    }

    final byte[] use(PawlClient pawl, String writer, Function<Vault, byte[]> task) {
      try (Kek opened = parseArgument(kek::source).open();
          Vault vault = parseArgument(() -> Vault.open(pawl, writer, opened))) {
        return task.apply(vault);
      }
    }

    /** Writes the bytes, and returns a summary unless they went to standard output. */
    final Stream<Record> write(Console console, byte[] bytes, Record description) {
      output.write(console, bytes);
      return output.isFile() ? Stream.of(description) : Stream.empty();
    }
  }

  @Command(
      description = {
        "Encrypt a file of up to 64 MiB locally with the cluster's active storage key.",
        "Requires the KEK. Each run consumes one of the writer's 65,536 epochs, so use the Java"
            + " library for bulk encryption: it encrypts any number of files in one epoch."
      },
      footer = "pawl seal --kek-file kek --context report --in report --out report.sealed")
  static final class Seal extends LocalCryptoCommand {
    @Option(
        names = "--node",
        paramLabel = "NAME",
        description = "Writer name to register under. Default: the hostname.")
    private @Nullable String node;

    private record Sealed(
        String name, long keyId, String slot, int epoch, long writeCount, int bytes) {

      static Sealed of(String name, Envelope envelope) {
        return new Sealed(
            name,
            envelope.dek().value(),
            envelope.nonce().slot().toString(),
            envelope.nonce().epoch().value(),
            envelope.nonce().counter(),
            envelope.bytes().length());
      }

      @Override
      public String toString() {
        return "encrypted: %s bytes, writer %s, key %s, epoch %s"
            .formatted(bytes, name, keyId, epoch);
      }
    }

    @Override
    protected Stream<Record> run(PawlClient pawl, Console console) {
      byte[] plaintext = read(console, MAX_PLAINTEXT_LENGTH);
      String writer = node == null ? hostname() : node;
      byte[] envelope = use(pawl, writer, vault -> vault.seal(plaintext, context()));
      return write(
          console,
          envelope,
          Sealed.of(writer, Envelope.decode(Bytes.wrap(envelope)).orElseThrow()));
    }

    private String hostname() {
      try {
        return InetAddress.getLocalHost().getHostName();
      } catch (UnknownHostException e) {
        throw usageError("Cannot determine the hostname. Specify the writer name with --node.");
      }
    }
  }

  @Command(
      description = "Decrypt a file written by `pawl seal`. Runs locally and requires the KEK.",
      footer = "pawl open --kek-file kek --context report --in report.sealed --out report")
  static final class Open extends LocalCryptoCommand {
    private record Opened(int bytes) {
      @Override
      public String toString() {
        return "decrypted: %s bytes".formatted(bytes);
      }
    }

    @Override
    protected Stream<Record> run(PawlClient pawl, Console console) {
      byte[] envelope = read(console, Envelope.lengthOf(MAX_PLAINTEXT_LENGTH));
      // Decrypting registers no writer, so the name is irrelevant.
      byte[] plaintext = use(pawl, "reader", vault -> vault.open(envelope, context()));
      return write(console, plaintext, new Opened(plaintext.length));
    }
  }
}
