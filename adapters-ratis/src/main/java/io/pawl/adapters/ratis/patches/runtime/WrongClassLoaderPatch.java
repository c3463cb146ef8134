// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import org.apache.ratis.util.ReflectionUtils;

/// Makes Ratis load classes with this adapter's class loader.
///
/// Ratis loads some classes by name, and always uses the context class loader of the first thread
/// that did so. That loader may see neither Ratis nor Pawl, as on the common pool in an executable
/// jar of Spring Boot.
public final class WrongClassLoaderPatch {
  private WrongClassLoaderPatch() {}

  /// Makes Ratis load its first class now, with the right loader. Call this before any other use of
  /// Ratis.
  public static void pin() {
    Thread thread = Thread.currentThread();
    ClassLoader original = thread.getContextClassLoader();
    thread.setContextClassLoader(WrongClassLoaderPatch.class.getClassLoader());
    try {
      ReflectionUtils.getClassByNameOrNull(ReflectionUtils.class.getName());
    } finally {
      thread.setContextClassLoader(original);
    }
  }
}
