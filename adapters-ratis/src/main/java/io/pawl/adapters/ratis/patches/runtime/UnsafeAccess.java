// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The Protobuf inside Ratis cannot initialize unless `sun.misc.Unsafe` may access memory. A JVM
/// option denies that, and JEP 498 plans to make this the default.
public final class UnsafeAccess {
  private UnsafeAccess() {}

  /// Makes Protobuf initialize now, so that its failure is not mistaken for that of a file.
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
