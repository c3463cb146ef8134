// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/// An emulator of AWS, from the `moto_server` on the PATH. While it runs, this JVM has AWS
/// credentials in its system properties.
public final class Moto implements AutoCloseable {
  private static final Map<String, String> CREDENTIALS =
      Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test");

  private final int port = PortRange.OF_THIS_JVM.next();
  private final Path log;
  private final Process server;

  /// Starts the emulator, with its log in a directory.
  public Moto(Path directory) throws IOException {
    log = directory.resolve("moto.log");
    server =
        new ProcessBuilder("moto_server", "--host=127.0.0.1", "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    CREDENTIALS.forEach(System::setProperty);
    try {
      Deadline.await(() -> "moto has started: " + output(), this::isListening);
    } catch (AssertionError e) {
      close();
      throw e;
    }
  }

  private boolean isListening() {
    assertThat(server.isAlive()).as(() -> "moto has exited: " + output()).isTrue();
    return output().contains("Running on");
  }

  private String output() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + port);
  }

  /// Creates a symmetric KMS key, and returns its ARN.
  public String createKey() {
    try (KmsClient kms =
        KmsClient.builder().region(Region.EU_WEST_1).endpointOverride(endpoint()).build()) {
      return kms.createKey().keyMetadata().arn();
    }
  }

  @Override
  public void close() {
    CREDENTIALS.keySet().forEach(System::clearProperty);
    Deadline.join(server.destroyForcibly().onExit());
  }
}
