// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;

/// The file that holds a node's durable lifecycle: a [MemberIdentity] as one line of JSON, and its
/// CRC-32C in hexadecimal on a second line.
final class NodeManifest {
  private NodeManifest() {}

  static Bytes encode(MemberIdentity member) {
    String json = Json.write(member);
    return Bytes.utf8(json + trailer(json.getBytes(UTF_8)));
  }

  /// Decodes a manifest.
  ///
  /// @throws Fault if it is damaged
  static MemberIdentity decode(Bytes content) {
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
