// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import org.apache.ratis.util.ReflectionUtils;

/// Ratis loads classes by name, always with the context class loader of the first thread that asked
/// for one. That loader may see neither Ratis nor Pawl, as on the common pool in an executable jar
/// of Spring Boot.
public final class WrongClassLoaderPatch {
  private WrongClassLoaderPatch() {}

  /// Makes Ratis keep the loader of this adapter. Call it before any other use of Ratis.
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
