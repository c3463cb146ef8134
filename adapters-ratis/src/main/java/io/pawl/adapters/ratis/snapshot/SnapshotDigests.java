// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.util.MD5FileUtil;

/// The MD5 digests that reveal damage to a snapshot when it is sent or scrubbed. Each is *recorded*
/// in hexadecimal, in a file beside its snapshot. A digest has no key, so it does not reveal
/// forgery.
///
/// A `pace` parameter receives the number of bytes of each read. It may block, or throw.
final class SnapshotDigests {
  private static final int BUFFER_LENGTH = 1 << 16;
  private static final int MD5_BYTES = 16;

  private SnapshotDigests() {}

  /// Returns the file in which a snapshot's digest is recorded.
  static Path fileOf(Path snapshot) {
    return MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath();
  }

  static MD5Hash compute(Path snapshot) throws IOException {
    return compute(snapshot, /* pace= */ _ -> {});
  }

  /// Replaces Ratis' [MD5FileUtil#computeMd5ForFile], which fails on a file of more than 2 GiB.
  private static MD5Hash compute(Path snapshot, IntConsumer pace) throws IOException {
    MessageDigest digest = MD5FileUtil.newMD5();
    byte[] buffer = new byte[BUFFER_LENGTH];
    try (InputStream in = Files.newInputStream(snapshot)) {
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        digest.update(buffer, 0, length);
        pace.accept(length);
      }
    }
    return MD5Hash.newInstance(digest.digest());
  }

  /// Durably records the digest that `snapshot` carries.
  static void record(FileInfo snapshot) throws IOException {
    DurableFile.replace(
        fileOf(snapshot.getPath()), Bytes.utf8(snapshot.getFileDigest().toString()));
  }

  /// Durably empties the file of a digest. [#recorded] then finds no digest, and
  /// [#contradictsRecord] finds a mismatch.
  static void erase(Path snapshot) throws IOException {
    DurableFile.replace(fileOf(snapshot), Bytes.EMPTY);
  }

  /// Returns the recorded digest, or empty if it is missing, unreadable or erased.
  static Optional<MD5Hash> recorded(Path snapshot) {
    try (InputStream in = Files.newInputStream(fileOf(snapshot))) {
      byte[] digest = HexFormat.of().parseHex(new String(in.readNBytes(2 * MD5_BYTES), UTF_8));
      return digest.length == MD5_BYTES
          ? Optional.of(MD5Hash.newInstance(digest))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Returns whether a snapshot differs from its recorded digest. Returns false if either file is
  /// missing or unreadable, because nothing is known then.
  static boolean contradictsRecord(Path snapshot, IntConsumer pace) {
    try {
      ByteSource recorded = MoreFiles.asByteSource(fileOf(snapshot));
      byte[] actual = compute(snapshot, pace).toString().getBytes(UTF_8);
      return !recorded.contentEquals(ByteSource.wrap(actual));
    } catch (IOException _) {
      return false;
    }
  }

  /// Returns whether a file still has the digest that `snapshot` carries. Returns false if it is
  /// missing or has a bad sector, and throws any other failure to read it.
  static boolean isIntact(FileInfo snapshot, IntConsumer pace) throws IOException {
    Path file = snapshot.getPath();
    try {
      return compute(file, pace).equals(snapshot.getFileDigest());
    } catch (IOException e) {
      if (Files.notExists(file) || SectorReader.findBadSector(file).isPresent()) {
        return false;
      }
      throw e;
    }
  }
}
