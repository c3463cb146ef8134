// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file that names a data directory's current member, and is the durable part of the node's
/// lifecycle. It holds a [MemberIdentity] as one line of JSON, and its CRC-32C in hexadecimal on a
/// second line. Only [CreatedMembers#writeManifest] writes it.
public final class NodeManifest {
  private static final Logger LOG = LoggerFactory.getLogger(NodeManifest.class);

  private final Layout layout;
  private Optional<MemberIdentity> member = Optional.empty();

  /// What the file contains. It differs from the encoded [#member] if the file is missing or
  /// damaged.
  private Bytes content = Bytes.EMPTY;

  NodeManifest(Layout layout) {
    this.layout = layout;
  }

  /// Starts from what the directory held when it was opened.
  void load(StoredIdentity stored) {
    member = stored.member();
    content = stored.manifest();
  }

  /// Returns the current member, even in a copied directory, or empty if there is none.
  public Optional<MemberIdentity> member() {
    return member;
  }

  /// Returns the ids of the current member and of its predecessors.
  Set<String> ids() {
    return member.map(NodeManifest::idsOf).orElse(Set.of());
  }

  static Set<String> idsOf(MemberIdentity member) {
    Set<String> predecessors = member.predecessor().map(NodeManifest::idsOf).orElse(Set.of());
    return Sets.union(Set.of(member.id()), predecessors);
  }

  /// Whether the file is intact, and holds exactly this identity.
  boolean holds(MemberIdentity identity) {
    return encode(identity).equals(content);
  }

  /// Atomically and durably replaces the file. If the member is unchanged, the write only repairs a
  /// damaged file, and a failure is logged instead of thrown.
  void write(MemberIdentity next) throws IOException {
    Bytes encoded = encode(next);
    try {
      DurableFile.replace(layout.manifest(), encoded);
      content = encoded;
      member = Optional.of(next);
    } catch (IOException e) {
      if (!member.equals(Optional.of(next))) {
        throw e;
      }
      LOG.warn("Cannot rewrite {}. The node will retry. {}", layout.manifest(), e.toString());
    }
  }

  /// Deletes the file, so that the directory counts as empty.
  public void delete() {
    DiskFaults.run(layout.root(), () -> Files.delete(layout.manifest()));
    content = Bytes.EMPTY;
    member = Optional.empty();
  }

  static Bytes encode(MemberIdentity member) {
    String json = Json.write(member);
    return Bytes.utf8(json + trailer(json.getBytes(UTF_8)));
  }

  /// Decodes a manifest.
  ///
  /// @throws Fault if it is damaged
  public static MemberIdentity decode(Bytes content) {
    String text = new String(content.toArray(), ISO_8859_1); // One character for each byte.
    String json = text.lines().findFirst().orElse("");
    byte[] utf8 = json.getBytes(ISO_8859_1);
    if (!text.equals(json + trailer(utf8))) {
      throw RequestError.FILE_UNREADABLE.fault("Checksum mismatch.");
    }
    return Json.read(utf8, MemberIdentity.class);
  }

  private static String trailer(byte[] json) {
    return "\n%08x\n".formatted(Hashing.crc32c().hashBytes(json).asInt());
  }
}
