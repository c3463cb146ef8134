// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Checks that the JVM lets `sun.misc.Unsafe` access memory, without which the Protobuf library
/// inside Ratis cannot initialize. A JVM option denies that access, and JEP 498 plans to deny it by
/// default.
public final class UnsafeAccess {
  private UnsafeAccess() {}

  /// Makes Protobuf initialize now, so that a failure is not later mistaken for a damaged file.
  ///
  /// @throws Fault `LOG_UNSUPPORTED` if it cannot
  public static void check() {
    try {
      var _ = ByteString.copyFromUtf8("Validating text uses Unsafe.").isValidUtf8();
    } catch (ExceptionInInitializerError | NoClassDefFoundError e) {
      throw LogError.LOG_UNSUPPORTED.fault(
          e,
          "The Protobuf inside Ratis cannot initialize. It needs sun.misc.Unsafe, so start the JVM with --sun-misc-unsafe-memory-access=allow.");
    }
  }
}
