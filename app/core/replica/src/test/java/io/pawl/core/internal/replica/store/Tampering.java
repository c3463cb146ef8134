// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.wire.Bytes;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/// Generates modified copies of stored bytes. A copy can happen to equal the original.
public final class Tampering {
  private Tampering() {}

  public static Arbitrary<Bytes> of(Bytes original) {
    return of(original, Arbitraries.integers().between(0, original.length()));
  }

  /// Edits, inserts, removes, repeats, reorders or truncates at the given offsets.
  public static Arbitrary<Bytes> of(Bytes original, Arbitrary<Integer> offsets) {
    Arbitrary<Bytes> noise =
        Arbitraries.bytes().array(byte[].class).ofMinSize(1).ofMaxSize(40).map(Bytes::wrap);
    return combine(offsets.list().ofSize(3), Arbitraries.of(Kind.class), noise)
        .as((cuts, kind, bytes) -> apply(kind, original, cuts.stream().sorted().toList(), bytes));
  }

  private enum Kind {
    FLIP_BIT,
    OVERWRITE,
    INSERT,
    REMOVE,
    REPEAT,
    REORDER,
    TRUNCATE
  }

  private static Bytes apply(Kind kind, Bytes original, List<Integer> cuts, Bytes noise) {
    Bytes head = original.prefix(cuts.get(0));
    Bytes first = original.prefix(cuts.get(1)).suffix(cuts.get(0));
    Bytes second = original.prefix(cuts.get(2)).suffix(cuts.get(1));
    Bytes tail = original.suffix(cuts.get(2));
    int at = cuts.get(noise.length() % cuts.size());
    return switch (kind) {
      case FLIP_BIT -> {
        byte[] flipped = original.toArray();
        flipped[at % flipped.length] ^= (byte) (1 << noise.length() % Byte.SIZE);
        yield Bytes.wrap(flipped);
      }
      case OVERWRITE ->
          original
              .prefix(at)
              .concat(noise)
              .concat(original.suffix(Math.min(at + noise.length(), original.length())));
      case INSERT -> original.prefix(at).concat(noise).concat(original.suffix(at));
      case REMOVE -> head.concat(second).concat(tail);
      case REPEAT -> head.concat(first).concat(first).concat(second).concat(tail);
      case REORDER -> head.concat(second).concat(first).concat(tail);
      case TRUNCATE -> original.prefix(at);
    };
  }
}
