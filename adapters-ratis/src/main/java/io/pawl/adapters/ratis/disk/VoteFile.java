// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// The file in which a member keeps its current term and its vote, in Ratis' format. Its first line
/// is a comment with the CRC-32C of the others. A file without that line, as Ratis itself writes
/// it, is accepted too.
public record VoteFile(Path file) {
  private static final int MAX_BYTES = 4096;
  private static final String CHECKSUM_PREFIX = "#crc32c=";

  /// Durably replaces the term and the vote. If that fails, the previous ones remain.
  public void write(RaftStorageMetadata vote) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("term", Long.toString(vote.getTerm()));
    properties.setProperty("votedFor", vote.getVotedFor().toString());
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    properties.store(content, null);
    DurableFile.replace(file, Bytes.utf8(withChecksum(content.toString(UTF_8))));
  }

  private static String withChecksum(String lines) {
    return CHECKSUM_PREFIX + Long.toHexString(Bytes.utf8(lines).crc32c()) + "\n" + lines;
  }

  /// Returns whether the file exists, passes its checksum, and has both a term and a vote.
  public boolean isIntact() throws IOException {
    Properties properties = new Properties();
    String content;
    try (InputStream in = SectorReader.open(file)) {
      content = new String(in.readNBytes(MAX_BYTES), UTF_8);
      properties.load(new StringReader(content));
    } catch (NoSuchFileException _) {
      return false;
    } catch (IllegalArgumentException _) {
      return false; // The damage looks like a malformed Unicode escape, which Properties rejects.
    }
    return passesChecksum(content)
        && Longs.tryParse(properties.getProperty("term", "")) != null
        && properties.containsKey("votedFor");
  }

  private static boolean passesChecksum(String content) {
    if (!content.startsWith(CHECKSUM_PREFIX)) {
      return true; // Ratis wrote this file.
    }
    String otherLines = content.substring(content.indexOf('\n') + 1);
    return content.equals(withChecksum(otherLines));
  }
}
