// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.UUID;

/// Has a member write a backup, and downloads it in chunks. Only that member has the backup, so no
/// request fails over.
final class BackupDownload {
  private final HttpTransport transport;

  BackupDownload(HttpTransport transport) {
    this.transport = transport;
  }

  /// Creates a backup and downloads it to a new file, which appears only once it is complete.
  OperatorApi.Backup download(Path file, DownloadListener listener) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    Path partial = Path.of("%s.%s.partial".formatted(file, UUID.randomUUID()));
    partial.toFile().deleteOnExit(); // Ctrl-C skips the finally block.
    OperatorApi.Backup backup;
    try {
      try (OutputStream out = OwnerOnly.newOutputStream(partial)) {
        backup = transport.sendWithoutFailover(OperatorApi.Backup.class, Call.post("/v1/backup"));
        copyChunks(backup, out, listener);
      }
      DurableFile.sync(partial);
      Files.move(partial, file);
    } finally {
      Files.deleteIfExists(partial);
    }
    Path directory = file.resolveSibling(".");
    DurableFile.sync(directory);
    return backup;
  }

  private void copyChunks(OperatorApi.Backup backup, OutputStream out, DownloadListener listener)
      throws IOException {
    for (long offset = 0; offset < backup.length(); ) {
      HttpResponse<byte[]> chunk =
          transport.sendWithoutFailover(
              Call.get("/v1/backup?id=%s&from=%s".formatted(backup.id(), offset)));
      if (chunk.statusCode() != 200) {
        throw Responses.faultOf(chunk);
      }
      out.write(chunk.body());
      offset += chunk.body().length;
      listener.downloaded(offset, backup.length());
    }
  }
}
