// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/// The storage engines on the class path.
public final class Engines {
  /// The class files of the engines that come with Pawl, by the name of each engine.
  private static final ImmutableMap<String, String> BUNDLED =
      ImmutableMap.of(
          "mvstore", "io/pawl/adapters/mvstore/MvEngine.class",
          "rocksdb", "io/pawl/adapters/rocksdb/RocksEngine.class");

  private Engines() {}

  /// Looks up an installed storage engine by name.
  public static Engine named(String name) {
    return installed().stream()
        .filter(engine -> engine.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            StoreError.STORE_UNSUPPORTED.fault(
                "Unknown storage engine '%s'. Available: %s.", name, String.join(", ", names())));
  }

  /// Returns the names of the installed engines, in alphabetical order.
  public static List<String> names() {
    return installed().stream().map(Engine::name).sorted().toList();
  }

  /// Returns the names of the installed and the bundled engines. A bundled engine that is no longer
  /// installed may have left files behind.
  static Stream<String> knownNames() {
    return Stream.concat(names().stream(), BUNDLED.keySet().stream()).distinct();
  }

  /// Returns the installed engines. Uses Pawl's own class loader, so that every thread finds the
  /// same.
  public static List<Engine> installed() {
    return installedIn(Engine.class.getClassLoader());
  }

  /// Fails if one of Pawl's engines is present but not listed as a service. That happens when jars
  /// are merged and one service file overwrites another, which would silently decide the engine.
  static List<Engine> installedIn(ClassLoader loader) {
    List<Engine> engines = ImmutableList.copyOf(ServiceLoader.load(Engine.class, loader));
    BUNDLED.forEach((name, classFile) ->
        checkState(
            engines.stream().map(Engine::name).anyMatch(name::equals)
                || loader.getResource(classFile) == null,
            "The storage engine '%s' is on the class path, but META-INF/services/%s does not"
                + " list it. When you merge jars, merge their service files too, for example"
                + " with the ServicesResourceTransformer of the Maven Shade Plugin.",
            name,
            Engine.class.getName()));
    return engines;
  }
}
