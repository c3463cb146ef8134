// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.collect.Comparators;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/// The stored keys to which a [KeyRange] resolves. They are empty unless `from` precedes `to`.
///
/// A stored key consists of a *base* and an encoded key. The base is the prefix of the table. For a
/// range of one part of a composite key, the base also includes the parts before that one.
///
/// @param from inclusive
/// @param to exclusive
record KeyBounds(Bytes from, Bytes to) {

  /// Bounds the keys with a prefix. The upper bound always exists: the prefix starts with a table's
  /// name, so it has a byte below 0xff that can be incremented.
  static KeyBounds startingWith(Bytes prefix) {
    byte[] end = prefix.toArray();
    int last = end.length - 1;
    while (end[last] == (byte) 0xff) {
      last--;
    }
    end[last]++;
    return new KeyBounds(prefix, Bytes.wrap(end).prefix(last + 1));
  }

  /// Bounds the record keys that start with some values, and whose next component is in a range.
  static KeyBounds ofRecords(
      Bytes base, RecordKeyCodec<?> keys, List<Object> values, KeyRange<Object> next)
      throws Exception {
    int given = values.size() + 1;
    if (given > keys.components.size()) {
      throw new InvalidRangeException(
          "KeyRange.withLeading has %s arguments, but the key has only the components %s. Pass at most one for each.",
          given, keys.components);
    }
    Bytes prefix = base.concat(Bytes.wrap(keys.prefixOf(values)));
    KeyBounds bounds = next.resolve(prefix, keys.components.get(values.size()));
    // The last component is not escaped. Any other is stored like the first part of a pair.
    return given == keys.components.size() ? bounds : bounds.asFirstPartsOfPairs(prefix);
  }

  KeyBounds notBefore(Bytes key) {
    return new KeyBounds(Comparators.max(from, key), to);
  }

  KeyBounds before(Bytes key) {
    return new KeyBounds(from, Comparators.min(to, key));
  }

  /// Bounds the pairs whose first part is within these bounds. A pair stores its first part
  /// [escaped][PairCodec#escape], so the bounds are escaped in the same way.
  KeyBounds asFirstPartsOfPairs(Bytes base) {
    return new KeyBounds(escapeAfter(base, from), escapeAfter(base, to));
  }

  private static Bytes escapeAfter(Bytes base, Bytes bound) {
    if (!bound.startsWith(base)) {
      return bound; // It lies beyond all keys with this base, however they are encoded.
    }
    byte[] part = bound.suffix(base.length()).toArray();
    return base.concat(Bytes.wrap(PairCodec.escape(part)));
  }

  /// Bounds the same encoded keys under another base. If the upper bound lies beyond all keys with
  /// the old base, the result extends to the last key with the new one.
  KeyBounds rebased(Bytes oldBase, Bytes newBase) {
    Bytes newFrom = newBase.concat(from.suffix(oldBase.length()));
    KeyBounds toLastKey = startingWith(newBase).notBefore(newFrom);
    return to.startsWith(oldBase)
        ? toLastKey.before(newBase.concat(to.suffix(oldBase.length())))
        : toLastKey;
  }
}
