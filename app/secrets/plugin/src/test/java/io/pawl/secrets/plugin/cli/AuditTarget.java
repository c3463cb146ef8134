// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.plugin.fuzz.FuzzTarget;
import io.pawl.secrets.server.audit.AuditRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Audit logs. {@code pawl audit} must skip malformed lines, and print no control characters. */
public final class AuditTarget implements FuzzTarget {
  private final Path file;
  private final AuditCommand command = new AuditCommand();

  public AuditTarget(Path scratch) {
    file = scratch.resolve("audit.log");
    new CommandLine(command).parseArgs(file.toString(), "--name", "secret/app/");
  }

  @Override
  public List<Bytes> seeds() {
    String line =
        Json.write(
            new AuditRecord(
                Instant.EPOCH,
                "app",
                Optional.empty(),
                Optional.of("5f1c09ab3e7d2046c1b98a5f"),
                "10.0.0.7",
                "value.get",
                "GET /v1/values/app/a",
                List.of("secret/app/a"),
                AuditRecord.OK,
                Optional.of(1L),
                Optional.empty()));
    return List.of(Bytes.utf8(line + "\n" + line + "\n"));
  }

  @Override
  public void test(Bytes input) throws IOException {
    // The command refuses a file that does not start like an audit log.
    Files.write(file, Bytes.utf8("\n").concat(input).toArray());
    OutputStream discarded = OutputStream.nullOutputStream();
    Console console = new Console(InputStream.nullInputStream(), discarded, discarded);
    List<AuditRecord> found;
    try {
      found = command.run(console).toList();
    } catch (CommandLine.ParameterException suggestion) {
      return; // The log has the path only under another mount.
    }
    for (AuditRecord record : found) {
      assertThat(record.toString()).doesNotContainPattern("[\\x00-\\x1f\\x7f-\\x9f]");
      assertThat(Json.read(Json.write(record), AuditRecord.class)).isEqualTo(record);
    }
  }
}
