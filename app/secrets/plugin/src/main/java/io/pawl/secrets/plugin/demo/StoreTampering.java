// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.store.EncryptedEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.secrets.plugin.Features;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Edits the store of a stopped member, as an intruder without the KEK can. */
record StoreTampering(Engine engine, Path directory, ClusterId cluster) {

  static StoreTampering of(Path memberDirectory, MemberApi.MemberReport member) {
    Engine engine = Engines.named(member.engine().orElseThrow());
    return new StoreTampering(
        engine,
        memberDirectory.resolve("store-" + engine.name()),
        ClusterId.parse(member.cluster().orElseThrow()));
  }

  /** Deletes the rows whose keys contain a name. The engine keeps its own checksums valid. */
  void deleteValue(String name) {
    try (WriterRegistryStore store = engine.open(directory)) {
      Map<Bytes, Optional<Bytes>> deletions = new HashMap<>();
      store.scan(
          Bytes.EMPTY,
          (key, row) -> {
            if (new String(key.toArray(), ISO_8859_1).contains(name)) {
              deletions.put(key, Optional.empty());
            }
            return true;
          });
      store.commit(deletions);
    }
  }

  /** Opens the store as its member does, and returns why that fails. */
  Fault verify(Kek kek) {
    try {
      new EncryptedEngine(engine, Features.CATALOG, cluster, kek, new SystemEntropy())
          .open(directory)
          .close();
    } catch (Fault detection) {
      return detection;
    }
    throw new IllegalStateException("The tampering was not detected.");
  }
}
