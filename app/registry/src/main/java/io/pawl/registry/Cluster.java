// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;

import com.google.common.collect.Range;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// What the members agree on before they start: the cluster's id, its key, and who they are. None
/// of that ever changes. All members run on one machine, and have their files in one directory:
///
/// ```
/// cluster                  id 16 | key 32 | for each member: port u16 | CRC-32C u32
/// member-1/log             its Raft log, its vote and its snapshots
/// member-1/store-rocksdb   its rows, in a directory named after its engine
/// ```
///
/// The registry protects writers whose disks are restored or cloned, but not itself. Never restore
/// or clone the members' directories, because the copy would grant the same epochs again.
public record Cluster(Path home, ClusterId id, ClusterKey key, List<RaftMember> members) {
  private static final int MEMBER_COUNT = 3;
  private static final Range<Integer> PORTS = Range.closed(1, 0xFFFF);
  private static final String FILE = "cluster";

  /// Creates a cluster with a new key, in a new directory. Each member needs a loopback port.
  @CanIgnoreReturnValue
  public static Cluster create(Path home, List<Integer> ports) throws IOException {
    if (ports.size() != MEMBER_COUNT
        || Set.copyOf(ports).size() != MEMBER_COUNT
        || !PORTS.containsAll(ports)) {
      throw INPUT_MALFORMED.fault("Expected three different ports, but got %s.", ports);
    }
    if (Files.exists(home)) {
      throw INPUT_MALFORMED.fault("%s already exists. A new cluster needs a new directory.", home);
    }
    Entropy entropy = new SystemEntropy();
    ByteBuffer random = entropy.nextBytes(2 * Long.BYTES);
    ClusterId id = new ClusterId(random.getLong(), random.getLong());
    byte[] key = entropy.nextBytes(SecretBytes.LENGTH).array();
    Cluster cluster = new Cluster(home, id, new ClusterKey(id, key), membersAt(ports));
    cluster.members.forEach(member -> cluster.logOf(member).create());

    ByteWriter content = id.writeTo(new ByteWriter()).bytes(Bytes.wrap(key));
    ports.forEach(content::u16);
    content.u32(content.toBytes().crc32c());
    // This file is written last, so that a cluster that was only partly created cannot be opened.
    DurableFile.replacePrivately(home.resolve(FILE), content.toBytes());
    return cluster;
  }

  /// Opens an existing cluster. It never creates one, because the path may just be wrong.
  public static Cluster open(Path home) throws IOException {
    if (!Files.exists(home.resolve(FILE))) {
      throw INPUT_MALFORMED.fault("No cluster has been created in %s.", home);
    }
    return decode(home, Bytes.wrap(Files.readAllBytes(home.resolve(FILE))));
  }

  private static Cluster decode(Path home, Bytes content) {
    return Decoded.parse(content, INPUT_MALFORMED, in -> read(home, content, in))
        .orElse(_ -> {
          throw Faults.withRemedy(
              INPUT_MALFORMED.fault("%s is damaged.", home.resolve(FILE)),
              "Put back a copy of that file, or create a new cluster.");
        });
  }

  private static Cluster read(Path home, Bytes content, ByteReader in) {
    ClusterId id = ClusterId.read(in);
    ClusterKey key = new ClusterKey(id, in.bytes(SecretBytes.LENGTH, "key").toArray());
    List<Integer> ports = IntStream.range(0, MEMBER_COUNT).mapToObj(_ -> in.u16("port")).toList();
    long checksum = content.prefix(content.length() - in.remaining()).crc32c();
    in.require(in.u32("checksum") == checksum, "Checksum mismatch.");
    return new Cluster(home, id, key, membersAt(ports));
  }

  private static List<RaftMember> membersAt(List<Integer> ports) {
    return IntStream.range(0, MEMBER_COUNT)
        .mapToObj(i -> new RaftMember("member-" + (i + 1), "127.0.0.1:" + ports.get(i)))
        .toList();
  }

  Path directoryOf(RaftMember member) {
    return home.resolve(member.id());
  }

  LogFiles logOf(RaftMember member) {
    return new RatisEngine().files(directoryOf(member).resolve("log"), id);
  }
}
