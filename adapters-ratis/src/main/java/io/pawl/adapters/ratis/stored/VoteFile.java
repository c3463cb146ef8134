// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.stored;

import com.google.common.io.ByteStreams;
import com.google.common.primitives.Longs;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/** The file in which a member keeps its current term and its vote, in Ratis' format. */
public record VoteFile(Path file) {
  private static final int MAX_BYTES = 4096;

  /** Durably replaces the term and the vote. If that fails, the previous ones remain. */
  public void write(RaftStorageMetadata vote) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("term", Long.toString(vote.getTerm()));
    properties.setProperty("votedFor", vote.getVotedFor().toString());
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    properties.store(content, null);
    DurableFile.replace(file, Bytes.wrap(content.toByteArray()));
  }

  /** Returns whether the file exists, and has both a term and a vote. */
  public boolean isIntact() throws IOException {
    Properties properties = new Properties();
    try (InputStream content = Files.newInputStream(file)) {
      properties.load(ByteStreams.limit(content, MAX_BYTES));
    } catch (NoSuchFileException | IllegalArgumentException missingOrMalformed) {
      return false;
    }
    return Longs.tryParse(properties.getProperty("term", "")) != null
        && properties.containsKey("votedFor");
  }
}
