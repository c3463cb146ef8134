// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import io.pawl.secrets.api.Problems;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Uploads and downloads backups in chunks. */
record BackupTransfer(HttpTransport transport) {
  private static final int CHUNK_SIZE = 1 << 20;

  void upload(Path backup, String path, TransferListener listener) throws IOException {
    long length = Files.size(backup);
    try (InputStream in = Files.newInputStream(backup)) {
      long offset = 0;
      for (byte[] chunk = in.readNBytes(CHUNK_SIZE);
          chunk.length > 0;
          chunk = in.readNBytes(CHUNK_SIZE)) {
        String target = path + "?from=" + offset;
        Call call = new Call("PUT", target, Bytes.wrap(chunk), Map.of());
        var unused = transport.readWithoutFailover(Api.WriteResponse.class, call);
        offset += chunk.length;
        listener.transferred(offset, length);
      }
    }
  }

  /** Creates a backup and downloads it to a new file. A failed download leaves no file behind. */
  OperatorApi.Backup download(Path file, TransferListener listener) throws IOException {
    OperatorApi.Backup backup =
        transport.readWithoutFailover(OperatorApi.Backup.class, Call.of("POST", "/v1/backup"));
    try (OutputStream out = OwnerOnly.newOutputStream(file)) {
      download(backup, out, listener);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    DurableFile.sync(file);
    return backup;
  }

  private void download(OperatorApi.Backup backup, OutputStream out, TransferListener listener)
      throws IOException {
    for (long offset = 0; offset < backup.length(); ) {
      HttpResponse<byte[]> chunk =
          transport.sendWithoutFailover(
              Call.get("/v1/backup?id=%s&from=%s".formatted(backup.id(), offset)));
      if (chunk.statusCode() != 200) {
        throw Problems.fromResponse(chunk);
      }
      out.write(chunk.body());
      offset += chunk.body().length;
      listener.transferred(offset, backup.length());
    }
  }
}
