// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes an {@link InMemoryApi} through a restore, one request to its first member at a time. */
public final class InMemoryRestore {
  private final InMemoryApi api;
  private final Bytes backup;
  private final String path;
  private int sent;

  /** Begins a restore. */
  public InMemoryRestore(InMemoryApi api, Bytes backup, boolean keepTokens) {
    this.api = api;
    this.backup = backup;
    this.path =
        "cluster/restores/" + begin(api, backup.length(), keepTokens).expect(200).text("revision");
  }

  public static Reply begin(InMemoryApi api, long length, boolean keepTokens) {
    Bytes request = Bytes.utf8(Json.write(new ClusterApi.RestoreRequest(length, keepTokens)));
    return api.operator.sendTo(0, "POST", "cluster/restores", request);
  }

  /** Returns a backup with every acknowledged write. */
  public static Bytes backUp(InMemoryApi api) {
    return withTemporaryFile(
        file -> {
          api.currentApplier().writeBackup(file, 0);
          return Bytes.wrap(Files.readAllBytes(file));
        });
  }

  private interface FileTask<T> {
    T run(Path file) throws IOException;
  }

  private static <T> T withTemporaryFile(FileTask<T> task) {
    try {
      Path file = Files.createTempFile("pawl", ".backup");
      try {
        return task.run(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Restores a backup from start to finish. */
  public static void run(InMemoryApi api, Bytes backup, boolean keepTokens) {
    InMemoryRestore restore = new InMemoryRestore(api, backup, keepTokens);
    restore.upload(backup.length()).expect(200);
    restore.freeze().expect(200);
    restore.commit().expect(200);
    api.runJobs();
    assertThat(restore.outcome()).isEqualTo("finished");
  }

  /** Uploads the next part, of at most this length. */
  public Reply upload(int length) {
    Bytes part = backup.suffix(sent).prefix(Math.min(length, backup.length() - sent));
    Reply reply = api.operator.sendTo(0, "PUT", path + "?from=" + sent, part);
    sent += reply.status() == 200 ? part.length() : 0;
    return reply;
  }

  public boolean isUploaded() {
    return sent == backup.length();
  }

  public Reply freeze() {
    return api.operator.post(path + "?step=freeze");
  }

  public Reply commit() {
    return api.operator.post(path + "?step=commit");
  }

  /** Freezes and commits, even if that destroys transit keys. */
  public Reply commitDestroyingKeys() {
    api.operator.post(path + "?step=freeze&destroy_keys=true").expect(200);
    return api.operator.post(path + "?step=commit&destroy_keys=true");
  }

  public Reply abandon() {
    return api.operator.send("DELETE", path, "");
  }

  public String outcome() {
    return api.operator.get(path).expect(200).text("outcome");
  }
}
