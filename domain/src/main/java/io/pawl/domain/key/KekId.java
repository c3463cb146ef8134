// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.HexFormat;

/// The public fingerprint of a key encryption key (KEK), which is written as eight hex digits.
public record KekId(int value) {

  public static KekId parse(String text) {
    checkArgument(text.matches("[0-9a-f]{8}"), "A KEK's id must be eight lowercase hex digits.");
    return new KekId(HexFormat.fromHexDigits(text));
  }

  public static KekId read(ByteReader in) {
    return new KekId((int) in.u32("kek_id"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u32(Integer.toUnsignedLong(value));
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(value);
  }
}
