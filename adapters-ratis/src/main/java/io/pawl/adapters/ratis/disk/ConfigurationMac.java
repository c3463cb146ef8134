// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.ports.log.LogCipher;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/// The MAC of a configuration entry, which is stored in a protobuf field unknown to Ratis. It
/// covers the group and the whole entry: its term, its index, its members and its [Link].
public final class ConfigurationMac {
  /// The number of the protobuf field. It is part of the on-disk format.
  private static final int FIELD = 20_546;

  private static final byte[] LABEL = "pawl.configuration.v1".getBytes(US_ASCII);

  private ConfigurationMac() {}

  /// Returns the entry with its MAC.
  public static LogEntryProto add(LogEntryProto entry, RaftGroupId group, LogCipher cipher) {
    ByteString mac = ByteString.copyFrom(cipher.macConfiguration(context(entry, group)));
    return entry.toBuilder()
        .mergeUnknownFields(
            UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD, mac).build())
        .build();
  }

  /// Throws the cipher's fault if the MAC is missing or wrong.
  static void verify(LogEntryProto entry, RaftGroupId group, LogCipher cipher) {
    cipher.verify(of(entry), context(entry, group));
  }

  /// Returns an entry's MAC, which is empty if it has none.
  static byte[] of(LogEntryProto entry) {
    return ByteString.copyFrom(entry.getUnknownFields().getField(FIELD).getLengthDelimitedList())
        .toByteArray();
  }

  /// Returns the bytes that the MAC covers. The entry is stripped of its unknown fields, because
  /// the MAC is one of them. The link is another, so it is added separately.
  private static byte[] context(LogEntryProto entry, RaftGroupId group) {
    LogEntryProto stripped =
        entry.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
    return Bytes.concat(
        Link.of(entry).encode(), LABEL, group.toByteString().toByteArray(), stripped.toByteArray());
  }
}
