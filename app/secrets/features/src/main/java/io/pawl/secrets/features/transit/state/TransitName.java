// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.regex.Pattern;

/** The name of a key in a transit mount. Names are case-sensitive. */
public record TransitName(long mount, String value) {
  private static final int MAX_LENGTH = 128;
  private static final Pattern SYNTAX = Pattern.compile("\\w([\\w.-]*\\w)?");

  public TransitName {
    checkArgument(
        value.length() <= MAX_LENGTH && SYNTAX.matcher(value).matches(),
        "A key name must have 1 to %s letters, digits or characters from ._-, and must not start or end with . or -.",
        MAX_LENGTH);
  }

  public Bytes toBytes() {
    return new ByteWriter().u64(mount).bytes(Bytes.utf8(value)).toBytes();
  }
}
