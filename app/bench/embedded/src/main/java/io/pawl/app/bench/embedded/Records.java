// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;

/// Every system stores a YCSB record as one value. Each field in it is a name and its content, both
/// preceded by their lengths.
final class Records {
  private static final int TYPICAL_FIELD_BYTES = 112;

  private Records() {}

  static byte[] encode(Map<String, ByteIterator> fields) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput(TYPICAL_FIELD_BYTES * fields.size());
    fields.forEach((name, field) -> {
      byte[] content = field.toArray();
      out.writeByte(name.length());
      out.write(name.getBytes(US_ASCII));
      out.writeChar(content.length);
      out.write(content);
    });
    return out.toByteArray();
  }

  @SuppressWarnings("NonApiType") // The result of a scan in YCSB has this type.
  static HashMap<String, ByteIterator> decode(byte[] record) {
    HashMap<String, ByteIterator> fields = new HashMap<>();
    ByteBuffer in = ByteBuffer.wrap(record);
    while (in.hasRemaining()) {
      byte[] name = new byte[in.get()];
      int length = in.get(name).getChar();
      fields.put(
          new String(name, US_ASCII), new ByteArrayByteIterator(record, in.position(), length));
      in.position(in.position() + length);
    }
    return fields;
  }

  /// Returns a record with some of its fields replaced.
  static byte[] merge(byte[] record, byte[] fields) {
    Map<String, ByteIterator> merged = decode(record);
    merged.putAll(decode(fields));
    return encode(merged);
  }
}
