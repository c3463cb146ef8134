// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.app.client.Exchange.Call;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.file.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** Uploads and downloads backups in chunks. */
record BackupTransfer(Exchange exchange) {
  private static final int PART = 1 << 20;

  void send(Path backup) throws IOException {
    try (InputStream in = Files.newInputStream(backup)) {
      long from = 0;
      for (byte[] part = in.readNBytes(PART); part.length > 0; part = in.readNBytes(PART)) {
        String target = "/v1/cluster/backup?from=" + from;
        Call call = new Call("PUT", target, Bytes.owning(part), Map.of());
        var unused = PawlClient.read(Api.Changed.class, exchange.sendOnce(call));
        from += part.length;
      }
    }
  }

  /** Creates a backup and downloads it to a new file. A failed download leaves no file behind. */
  Api.Backup receive(Path file) throws IOException {
    Api.Backup backup =
        PawlClient.read(Api.Backup.class, exchange.sendOnce(Call.of("POST", "/v1/backup")));
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
      receive(backup, out);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    DurableFile.sync(file);
    return backup;
  }

  private void receive(Api.Backup backup, OutputStream out) throws IOException {
    for (long from = 0; from < backup.length(); ) {
      HttpResponse<byte[]> part =
          exchange.sendOnce(Call.get("/v1/backup?id=%s&from=%s".formatted(backup.id(), from)));
      if (part.statusCode() != 200) {
        throw Failures.in(part);
      }
      out.write(part.body());
      from += part.body().length;
    }
  }
}
