// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import com.google.common.hash.Hashing;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The keys of a cluster. A program can keep them in a file, to open values while the cluster does
 * not answer. The file can be lost without harm. It needs no signature: the KEK authenticates each
 * key, with its cluster, id and purpose.
 *
 * <pre>
 * cluster_id 16 | key ring, see {@link KeyRingCodec} | crc32c u32
 * </pre>
 */
record WrappedKeys(ClusterId cluster, KeyRing ring) {
  private static final System.Logger LOG = System.getLogger(WrappedKeys.class.getName());

  /** The keys in a file; empty if there is none, or it is damaged. */
  static Optional<WrappedKeys> read(Path file) {
    try {
      return Optional.of(decode(Bytes.wrap(Files.readAllBytes(file))).orElseThrow());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "{0} cannot be read: {1}. The keys come from the cluster.", file, e);
    } catch (Fault damaged) {
      LOG.log(
          Level.WARNING,
          "{0} is damaged: {1} The keys come from the cluster.",
          file,
          damaged.detail());
    }
    return Optional.empty();
  }

  private static Decoded<WrappedKeys> decode(Bytes bytes) {
    return Decoded.parse(
        bytes,
        Sentinel.KEY_RING_MALFORMED,
        cursor -> {
          ClusterId cluster = new ClusterId(cursor.u64("cluster_id"), cursor.u64("cluster_id"));
          Bytes ring = cursor.bytes(cursor.remaining() - Integer.BYTES, "ring");
          cursor.require(
              cursor.u32("crc32c") == checksum(bytes.prefix(bytes.length() - Integer.BYTES)),
              "The checksum does not match.");
          return new WrappedKeys(cluster, KeyRingCodec.decode(ring).orElseThrow());
        });
  }

  /** Whether this cluster was founded from a backup of the other one. */
  boolean continues(ClusterId other) {
    return ring.keys().stream().anyMatch(key -> key.origin().equals(Optional.of(other)));
  }

  void write(Path file) {
    Bytes keys = KeyRingCodec.encode(ring);
    Bytes content = new ByteWriter().u64(cluster.high()).u64(cluster.low()).bytes(keys).toBytes();
    Bytes checksum = new ByteWriter().u32(checksum(content)).toBytes();
    try {
      DurableFile.replace(file, content.concat(checksum));
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          file + " cannot be written. Values open only while the cluster answers.",
          e);
    }
  }

  private static long checksum(Bytes bytes) {
    return Hashing.crc32c().hashBytes(bytes.toArray()).padToLong();
  }
}
