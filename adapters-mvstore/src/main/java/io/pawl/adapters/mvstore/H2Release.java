// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import org.h2.engine.Constants;

/// Checks that MVStore is the one release that this engine supports. The H2 database contains
/// MVStore's classes too, so an application that uses H2 can replace them without any conflict in
/// its build.
final class H2Release {
  /// Raise this only after the store's contract has passed. Releases 2.3 and 2.5 fail it.
  private static final String VERSION = "2.6.260";

  private static final String CLASS_FILE = "org/h2/mvstore/MVStore.class";
  private static final String ADVICE =
      "To use the H2 database too, depend on com.h2database:h2:"
          + VERSION
          + ", and exclude h2-mvstore from pawl-adapters-mvstore.";

  private H2Release() {}

  /// Checks the MVStore that has been loaded.
  ///
  /// @throws Fault `STORE_UNSUPPORTED` if it is another release, or not the only copy
  static void check() throws IOException {
    ClassLoader loader = Constants.class.getClassLoader();
    check(
        Constants.VERSION,
        Collections.list(loader.getResources(CLASS_FILE)).stream()
            .map(URL::toString)
            .distinct()
            .toList());
  }

  /// Rejects a second copy of MVStore even if the right one was loaded, because the application's
  /// H2 would then run on classes from two releases.
  static void check(String version, List<String> copies) {
    if (!version.equals(VERSION) || copies.size() > 1) {
      throw StoreError.STORE_UNSUPPORTED.fault(
          "Pawl needs exactly one copy of MVStore %s, but has loaded %s and finds %s. %s",
          VERSION, version, copies, ADVICE);
    }
  }
}
