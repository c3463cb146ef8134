// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.adapters.rocksdb.RocksEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Creates a cluster, or runs its three members and one writer in this process.
final class Main {
  private static final String USAGE =
      """
      Usage: create DIRECTORY PORT PORT PORT
             run DIRECTORY ENGINE ENGINE ENGINE WRITER
      An engine is rocksdb or mvstore, or off for a member that is not to start.
      The writer keeps its epoch in the file WRITER.epoch.\
      """;

  private Main() {}

  static void main(String[] arguments) {
    List<String> args = List.of(arguments);
    try {
      if (args.size() == 5 && args.getFirst().equals("create")) {
        Path directory = Path.of(args.get(1));
        List<Integer> ports = args.subList(2, 5).stream().map(Integer::valueOf).toList();
        Cluster.create(directory, ports);
      } else if (args.size() == 6 && args.getFirst().equals("run")) {
        Cluster cluster = Cluster.open(Path.of(args.get(1)));
        List<String> engines = args.subList(2, 5);
        run(cluster, engines, new NodeName(args.getLast()));
      } else {
        fail(USAGE);
      }
    } catch (IllegalArgumentException e) {
      fail("Invalid argument. %s%n%s".formatted(e.getMessage(), USAGE));
    } catch (Fault e) {
      fail(e.getMessage());
    } catch (IOException e) {
      fail(e + ". Check the disk and the file permissions.");
    }
  }

  /// Starts the members, lets a writer encrypt two messages, and prints each member's row for it.
  private static void run(Cluster cluster, List<String> engines, NodeName name) throws IOException {
    checkArgument(
        Collections.frequency(engines, "off") <= 1, "A majority of the members must start.");
    try (ResourceStack running = new ResourceStack()) {
      SequencedMap<String, RegistryMember> members = startMembers(cluster, engines, running);

      Writer.Registry registry = printingOutcomes(members.firstEntry().getValue());
      Writer writer =
          Writer.start(name, Path.of(name.value() + ".epoch"), cluster.key().aes(), registry);
      for (String message : List.of("hello", "world")) {
        Nonce nonce = writer.encrypt(Bytes.utf8(message)).nonce();
        IO.println("Encrypt \"%s\" with the nonce: %s".formatted(message, nonce));
      }

      WriterKey slot = new WriterKey(ClusterKey.ID, NodeId.of(name).slot());
      members.forEach((label, member) -> {
        WriterRow row = member.find(slot).orElseThrow();
        IO.println("%s has epochs %s to %s".formatted(label, row.firstEpoch(), row.lastEpoch()));
      });
    }
  }

  /// Starts the members that are not off, and returns them by label, such as `member-1 on rocksdb`.
  private static SequencedMap<String, RegistryMember> startMembers(
      Cluster cluster, List<String> engines, ResourceStack running) throws IOException {
    SequencedMap<String, RegistryMember> members = new LinkedHashMap<>();
    for (int i = 0; i < engines.size(); i++) {
      RaftMember self = cluster.members().get(i);
      if (!engines.get(i).equals("off")) {
        RegistryMember member = RegistryMember.start(cluster, self, engine(engines.get(i)));
        members.put(self.id() + " on " + engines.get(i), running.add(member));
      }
    }
    return members;
  }

  private static Writer.Registry printingOutcomes(RegistryMember member) {
    return request -> {
      RegistrationOutcome outcome = member.register(request);
      IO.println(
          "Register epoch %s: %s".formatted(request.epoch(), outcome.getClass().getSimpleName()));
      return outcome;
    };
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
