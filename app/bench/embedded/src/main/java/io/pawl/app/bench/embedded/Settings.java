// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/// The settings of an instance, which app/bench/application.py passes as system properties.
record Settings(Properties properties) {
  /// The size of the cache of H2 and SQLCipher. Pawl takes as much from a heap of 512 MB.
  static final int CACHE_MB = 153;

  boolean has(String name) {
    return properties.containsKey(name);
  }

  String text(String name) {
    checkArgument(has(name), "Set the property %s.", name);
    return properties.getProperty(name);
  }

  Path path(String name) {
    return Path.of(text(name));
  }

  List<String> list(String name) {
    return List.of(text(name).split(",", -1));
  }

  /// Whether a peer keeps its default settings, instead of those that match Pawl's guarantees.
  boolean keepsDefaults() {
    return has("defaults");
  }
}
