// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import com.google.common.base.Ticker;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.RingKey;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.crypto.KeyGenerator;

/// Each method depends on its environment in one way, which the allowlist must detect.
@SuppressWarnings({"DefaultCharset", "JavaUtilDate", "StringCaseLocaleUsage"})
public final class DeterminismViolations {
  static final String LOCALIZED_DIGITS = "%d".formatted(1);

  private static long calls;

  private DeterminismViolations() {}

  static Object date() {
    return new Date();
  }

  static Object ticker() {
    return Ticker.systemTicker();
  }

  static void shuffle(List<String> list) {
    Collections.shuffle(list);
  }

  static Object random() {
    return new SplittableRandom();
  }

  static Object randomKey() throws GeneralSecurityException {
    return KeyGenerator.getInstance("AES").generateKey();
  }

  static Object thread() {
    return new Thread(() -> {});
  }

  static Supplier<Double> methodReference() {
    return Math::random;
  }

  static Supplier<Double> lambda() {
    return () -> 2 * Math.random();
  }

  static Object systemProperty() {
    return Integer.getInteger("limit", 1);
  }

  static Object hashOrder() {
    return new HashSet<String>();
  }

  static Object saltedOrder() {
    return Set.of("a", "b");
  }

  static int identityHash(RingKey containsAnEnum) {
    return containsAnEnum.hashCode();
  }

  static Object inheritedMethod(Fault fault) {
    return fault.getStackTrace();
  }

  static Object parallelStream(List<String> list) {
    return list.parallelStream();
  }

  static Object defaultLocale(String text) {
    return text.toLowerCase();
  }

  static Object defaultCharset(String text) {
    return text.getBytes();
  }

  static long staticVariable() {
    return calls++;
  }

  static boolean stackSize(Supplier<Boolean> recursive) {
    try {
      return recursive.get();
    } catch (StackOverflowError e) {
      return false;
    }
  }

  static Object reservedForAnotherPackage() {
    return new AtomicLong();
  }
}
