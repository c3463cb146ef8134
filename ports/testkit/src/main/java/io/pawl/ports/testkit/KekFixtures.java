// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/// Keys and bindings for tests.
final class KekFixtures {
  static final ClusterId CLUSTER = new ClusterId(7, 8);
  static final KeyBinding BINDING = new KeyBinding(CLUSTER, new DekId(5), Purpose.STORAGE);

  private KekFixtures() {}

  /// Bindings that differ from [#BINDING] in one component.
  static List<KeyBinding> otherBindings() {
    return List.of(
        new KeyBinding(new ClusterId(7, 9), BINDING.id(), BINDING.purpose()),
        new KeyBinding(new ClusterId(6, 8), BINDING.id(), BINDING.purpose()),
        new KeyBinding(new ClusterId(8, 7), BINDING.id(), BINDING.purpose()),
        new KeyBinding(CLUSTER, new DekId(6), BINDING.purpose()),
        new KeyBinding(CLUSTER, new DekId(DekId.MAX), BINDING.purpose()),
        new KeyBinding(CLUSTER, BINDING.id(), Purpose.RAFT));
  }

  /// Bindings with boundary values for the ids, for every purpose.
  static List<KeyBinding> boundaryBindings() {
    List<KeyBinding> bindings = new ArrayList<>();
    for (long cluster : new long[] {0, 1, Long.MAX_VALUE, Long.MIN_VALUE, -1}) {
      for (long id : new long[] {1, 0x7FFF_FFFFL, 0x8000_0000L, DekId.MAX}) {
        for (Purpose purpose : Purpose.values()) {
          bindings.add(new KeyBinding(new ClusterId(cluster, ~cluster), new DekId(id), purpose));
        }
      }
    }
    return bindings;
  }

  /// A key that consists of one repeated byte.
  static SecretBytes dek(byte value) {
    return SecretBytes.filledBy(bytes -> Arrays.fill(bytes, value));
  }

  /// A key whose bytes all differ, so that a test can recognize it in any output.
  static SecretBytes dek() {
    byte[] bytes = new byte[SecretBytes.LENGTH];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (0xA0 + 3 * i);
    }
    return SecretBytes.copyOf(bytes, SecretAccess.granted());
  }

  /// Returns the first bytes of a secret in the encodings in which they might leak into a log.
  static List<String> encodings(SecretBytes secret) {
    byte[] bytes = secret.toArray(SecretAccess.granted());
    byte[] prefix = Arrays.copyOf(bytes, 6);
    String decimal = Arrays.toString(prefix);
    return List.of(
        HexFormat.of().formatHex(prefix),
        HexFormat.of().withUpperCase().formatHex(prefix),
        Base64.getEncoder().encodeToString(prefix),
        decimal.substring(1, decimal.length() - 1));
  }
}
