// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// The assertions of [StoreContract]. Their failures show keys and rows, which [Bytes#toString]
/// hides.
final class StoreAssertions {
  private static final int MAX_BYTES_SHOWN = 16;

  private StoreAssertions() {}

  static void assertGet(WriterRegistryStore store, Bytes key, Optional<Bytes> expected) {
    Optional<Bytes> actual = store.get(key);
    if (!actual.equals(expected)) {
      fail("get(%s) returned %s, but should return %s.", show(key), show(actual), show(expected));
    }
  }

  static void assertVisited(String scan, Collection<Bytes> actual, Collection<Bytes> expected) {
    if (!Iterables.elementsEqual(actual, expected)) {
      fail("%s visited %s, but should visit %s.", scan, show(actual), show(expected));
    }
  }

  /// Compares the result of a scan after `event`, and reports the first difference.
  static void assertRows(String event, Map<Bytes, Bytes> actual, Map<Bytes, Bytes> expected) {
    for (Bytes key : Sets.union(expected.keySet(), actual.keySet())) {
      Optional<Bytes> found = Optional.ofNullable(actual.get(key));
      Optional<Bytes> wanted = Optional.ofNullable(expected.get(key));
      if (!found.equals(wanted)) {
        fail(
            "After %s, a scan found %s for key %s, but should find %s.",
            event, show(found), show(key), show(wanted));
      }
    }
  }

  static void assertFault(Sentinel expected, String action, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    if (thrown == null) {
      fail("%s succeeded, but should throw a Fault with %s.", action, expected);
    } else {
      assertSentinel(expected, action, thrown);
    }
  }

  static void assertSentinel(Sentinel expected, String action, Throwable thrown) {
    if (!(thrown instanceof Fault fault && fault.sentinel().equals(expected))) {
      fail(
          "%s should throw a Fault with %s, but threw %s".formatted(action, expected, thrown),
          thrown);
    }
  }

  /// Shows alphanumeric bytes as text, and others in hex. A hash tells long rows apart.
  static String show(Bytes bytes) {
    if (bytes.length() > MAX_BYTES_SHOWN) {
      return "%d bytes (hash %08x)".formatted(bytes.length(), bytes.hashCode());
    }
    String text = new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    return text.matches("\\p{Alnum}*") ? '"' + text + '"' : "0x" + bytes.toHex();
  }

  static String show(Optional<Bytes> row) {
    return row.map(StoreAssertions::show).orElse("no row");
  }

  private static String show(Collection<Bytes> keys) {
    return keys.stream().map(StoreAssertions::show).toList().toString();
  }
}
