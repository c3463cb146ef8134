// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import io.pawl.adapters.ratis.RatisLog;
import io.pawl.adapters.ratis.RatisSettings;
import io.pawl.app.http.Peers;
import io.pawl.app.http.Service;
import io.pawl.app.node.DataFolder.Identity;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.DiskSpace;
import io.pawl.app.service.Keys;
import io.pawl.app.service.State;
import io.pawl.app.service.Values;
import io.pawl.app.service.Writers;
import io.pawl.app.tls.Credentials;
import io.pawl.app.vault.Sessions;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.Kek;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.file.ResourceStack;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node has as a member of a cluster: the store, the log, the keys and the services. */
record Replica(ResourceStack parts, Service service) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);
  private static final long KEYS_CHECKED_EVERY_MILLIS = 100;

  /**
   * What a node has before it belongs to a cluster.
   *
   * @param members the certificate of this node for other members; null without TLS
   */
  record Surroundings(
      NodeSettings settings,
      DataFolder folder,
      Engine engine,
      Kek kek,
      @Nullable Credentials members,
      Peers peers,
      ScheduledExecutorService background) {}

  /**
   * Starts the member that the folder is. Closes everything again if a part fails.
   *
   * @param waiting why this node is not a member yet
   * @param halt called at most once, if this member cannot go on
   * @throws Fault why it does not start
   */
  static Replica open(
      Identity self, Surroundings node, Supplier<String> waiting, Consumer<Fault> halt) {
    ResourceStack parts = new ResourceStack();
    try {
      return new Replica(parts, start(self, node, waiting, halt, parts));
    } catch (RuntimeException | Error e) {
      parts.closeAfter(e);
      throw e;
    }
  }

  private static Service start(
      Identity self,
      Surroundings node,
      Supplier<String> waiting,
      Consumer<Fault> halt,
      ResourceStack parts) {
    NodeSettings settings = node.settings();
    WriterRegistryStore store = parts.add(node.folder().openStore(self, node.engine()));
    Keys keys =
        parts.add(new Keys(settings.name(), node.kek(), store, new Keystore(self.clusterId())));
    keys.refresh();
    keys.problem()
        .ifPresent(
            problem -> {
              throw problem;
            });
    DiskSpace disk = new DiskSpace(settings.data(), settings.limits().reserve());
    StoreApplier applier = new StoreApplier(self.clusterId(), store, disk.reserve() / 2);
    RatisLog log =
        parts.add(
            RatisLog.start(
                new RatisSettings(
                    settings.self(self.id()),
                    self.founder(),
                    node.folder().log(self),
                    self.clusterId(),
                    settings.limits().snapshotEvery(),
                    () -> keys.problem().map(Fault::getMessage),
                    node.members() == null ? null : node.members().context(),
                    proposal -> Optional.empty()),
                applier,
                halt));
    node.folder().deleteOtherStores(self, node.engine());
    State state = new State(log, store);
    Writers writers = new Writers(state, keys, node.background());
    Values values =
        new Values(
            state,
            keys,
            new Sessions(settings.name(), keys.keystore(), writers),
            disk,
            node.background());
    ScheduledFuture<?> keeping =
        node.background()
            .scheduleWithFixedDelay(
                () -> keep(keys, state, writers),
                0,
                KEYS_CHECKED_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
    parts.add(() -> keeping.cancel(false));
    return new Service(
        settings.self(self.id()),
        node.engine().name(),
        Node.version(),
        state,
        applier,
        values,
        writers,
        keys,
        disk,
        node.folder().backup(),
        node.background(),
        node.peers(),
        () -> Optional.ofNullable(node.members()).map(Credentials::expiry),
        waiting);
  }

  /** Unwraps new keys. The first leader of a cluster makes its first ones. */
  private static void keep(Keys keys, State state, Writers writers) {
    try {
      keys.refresh();
      if (state.local().activeStorageKey().isEmpty()
          && state.log().status().role().equals("leader")) {
        writers.makeFirstKeys().join();
      }
    } catch (RuntimeException e) {
      LOG.warn("Looking for new keys failed. The node tries again.", e);
    }
  }

  @Override
  public void close() {
    parts.close();
  }
}
