// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.pawl.app.api.error.RequestError;
import io.pawl.app.api.json.Json;
import io.pawl.app.node.lifecycle.MemberIdentity;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.wire.Bytes;

/**
 * The file that holds a node's durable lifecycle: a {@link MemberIdentity} as one line of JSON, and
 * its CRC-32C in hexadecimal on a second line.
 *
 * <p>Pawl 1.1 cannot read the checksum, so it is left out while a rollback is possible. A member
 * that has promised to leave its cluster always has one, because 1.1 would break the promise.
 */
final class NodeManifest {
  private NodeManifest() {}

  static Bytes encode(MemberIdentity member, ClusterVersion version) {
    String json = Json.write(member);
    boolean mayRollBack = ClusterVersion.V3.isAfter(version) && member.original().fence().isEmpty();
    return Bytes.utf8(mayRollBack ? json : json + trailer(json.getBytes(UTF_8)));
  }

  /**
   * Decodes a manifest, with or without a checksum.
   *
   * @throws Fault if it is damaged
   */
  static MemberIdentity decode(Bytes content) {
    String text = new String(content.toArray(), ISO_8859_1); // One character for each byte.
    String json = text.lines().findFirst().orElse("");
    byte[] utf8 = json.getBytes(ISO_8859_1);
    if (!text.strip().equals(json) && !text.equals(json + trailer(utf8))) {
      throw RequestError.FILE_UNREADABLE.fault("Checksum mismatch.");
    }
    return Json.read(utf8, MemberIdentity.class);
  }

  private static String trailer(byte[] json) {
    return "\n%08x\n".formatted(Hashing.crc32c().hashBytes(json).asInt());
  }
}
