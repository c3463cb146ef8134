// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.adapters.rocksdb.RocksEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates a cluster, or runs its three members and one writer in this process. */
final class Main {
  private static final String USAGE =
      """
      Usage: create DIRECTORY PORT PORT PORT
             run DIRECTORY ENGINE ENGINE ENGINE WRITER
      An engine is rocksdb or mvstore. The writer keeps its epoch in the file WRITER.epoch.\
      """;

  private Main() {}

  static void main(String[] arguments) {
    List<String> args = List.of(arguments);
    try {
      if (args.size() == 5 && args.getFirst().equals("create")) {
        Cluster.create(
            Path.of(args.get(1)), args.subList(2, 5).stream().map(Integer::valueOf).toList());
      } else if (args.size() == 6 && args.getFirst().equals("run")) {
        List<Engine> engines = args.subList(2, 5).stream().map(Main::engine).toList();
        run(Cluster.open(Path.of(args.get(1))), engines, new NodeName(args.get(5)));
      } else {
        fail(USAGE);
      }
    } catch (IllegalArgumentException e) {
      fail(e.getMessage() + "\n" + USAGE);
    } catch (Fault e) {
      fail(e.getMessage());
    } catch (IOException e) {
      fail(e + ". Check the disk and the file permissions.");
    }
  }

  private static void run(Cluster cluster, List<Engine> engines, NodeName name) throws IOException {
    try (ResourceStack running = new ResourceStack()) {
      List<RegistryMember> members = new ArrayList<>();
      for (int i = 0; i < engines.size(); i++) {
        members.add(
            running.add(RegistryMember.start(cluster, cluster.members().get(i), engines.get(i))));
      }

      Path epochFile = Path.of(name.value() + ".epoch");
      Writer writer = Writer.start(name, epochFile, cluster.key().aes(), members.getFirst());
      for (String message : List.of("hello", "world")) {
        Nonce nonce = writer.encrypt(Bytes.utf8(message)).nonce();
        IO.println(
            "%s encrypted \"%s\" with the nonce: %s".formatted(name.value(), message, nonce));
      }

      WriterKey slot = new WriterKey(ClusterKey.ID, NodeId.of(name).slot());
      for (int i = 0; i < members.size(); i++) {
        WriterRow row = members.get(i).find(slot).orElseThrow();
        IO.println(
            "%s has in %s: %s"
                .formatted(cluster.members().get(i).id(), engines.get(i).name(), row));
      }
    }
  }

  private static Engine engine(String name) {
    return switch (name) {
      case "rocksdb" -> new RocksEngine();
      case "mvstore" -> new MvEngine();
      default -> throw new IllegalArgumentException("Unknown storage engine '%s'.".formatted(name));
    };
  }

  private static void fail(@Nullable String message) {
    System.err.println(message);
    System.exit(1);
  }
}
