// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.replica.store.DiskLocation;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.nio.file.Path;
import java.util.List;

/// Creates the empty disks of one run.
final class Disks {
  private final World world;
  private final List<Engine> engines;

  /// @param engines the real engines to use. If there are none, the disks are in memory
  Disks(World world, List<Engine> engines) {
    this.world = world;
    this.engines = engines;
  }

  List<Engine> engines() {
    return engines;
  }

  /// Returns a disk for the engine at this index, which wraps around.
  SimulatedDisk create(int index) {
    if (engines.isEmpty()) {
      return new SimulatedDisk("memory", new MemoryLocation());
    }
    Engine engine = engines.get(index % engines.size());
    Path directory = newStoreDirectory();
    return new SimulatedDisk(engine.name(), new DiskLocation(engine, () -> directory));
  }

  SimulatedDisk createWithSameEngine(SimulatedDisk disk) {
    return create(indexOf(disk));
  }

  SimulatedDisk createWithNextEngine(SimulatedDisk disk) {
    return create(indexOf(disk) + 1);
  }

  private int indexOf(SimulatedDisk disk) {
    return Iterables.indexOf(engines, engine -> engine.name().equals(disk.engine()));
  }

  private Path newStoreDirectory() {
    TemporaryDirectory directory = TemporaryDirectory.create();
    world.closeAtEnd(directory);
    return directory.path();
  }
}
