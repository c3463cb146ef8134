// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.MoreExecutors;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.app.replica.Replica;
import io.pawl.app.replica.store.EncryptedEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs members in this process, each with its own directory and loopback port. Not thread-safe. */
final class LocalCluster implements AutoCloseable {
  private static final int FIRST_PORT = 7201;
  private static final long SNAPSHOT_EVERY = 10_000;
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  private final Entropy entropy = new SystemEntropy();
  private final ClusterId id =
      new ClusterId(
          entropy.nextBytes(Long.BYTES).getLong(), entropy.nextBytes(Long.BYTES).getLong());
  private final ResourceStack resources = new ResourceStack();
  private final Kek kek = resources.add(new EphemeralKek(entropy));
  private final List<Replica> replicas = new ArrayList<>();
  private final Path directory;

  LocalCluster(Path directory) {
    this.directory = directory;
  }

  /** Starts a member, and waits until it has caught up. The first one initializes the cluster. */
  Notebook start(NodeName name, Engine engine) throws IOException {
    String address = "127.0.0.1:" + (FIRST_PORT + replicas.size());
    // A member must advertise a client address too, although nothing here uses it.
    Member member =
        new Member(Member.id(name, entropy.nextBytes(Integer.BYTES).getInt()), address, address);
    boolean isFirst = replicas.isEmpty();
    Replica replica = resources.add(open(member, engine, isFirst));
    replicas.add(replica);
    scheduleKeyMaintenance(replica);
    if (!isFirst) {
      RunningLog log = replicas.get(0).log();
      Retries.call(() -> log.join(member, ClusterVersion.SUPPORTED, /* wasMember= */ false).join());
    }
    Notebook notebook = new Notebook(replica, entropy);
    notebook.awaitActiveKey();
    return notebook;
  }

  private Replica open(Member member, Engine engine, boolean isFirst) throws IOException {
    Path home = directory.resolve(member.node());
    Replica.Settings settings =
        new Replica.Settings(
            Notebook.CATALOG,
            id,
            member.name(),
            isFirst,
            kek,
            entropy,
            System::currentTimeMillis,
            /* reservedBytes= */ 0,
            /* beforeUpgrade= */ version -> {});
    WriterRegistryStore store =
        new EncryptedEngine(engine, Notebook.CATALOG, id, kek, entropy)
            .open(Files.createDirectories(home.resolve("store")));
    return Replica.open(settings, store, context -> startLog(member, home.resolve("log"), context));
  }

  private RunningLog startLog(Member member, Path logDirectory, Replica.LogContext context) {
    LogEngine engine = new RatisEngine();
    LogEngine.Settings settings =
        new LogEngine.Settings(
            member,
            HostAndPort.fromString(member.address()),
            context.bootstraps(),
            engine.files(logDirectory, id),
            SNAPSHOT_EVERY,
            context.notReadyReason(),
            /* tls= */ null,
            /* admission= */ proposal -> Optional.empty(),
            InstantSource.system());
    return engine.start(settings, context.applier(), context.cipher(), LocalCluster::halt);
  }

  /** A member that cannot apply an entry must stop, or its state would diverge. */
  private static void halt(Fault fault) {
    fault.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  private void scheduleKeyMaintenance(Replica replica) {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    resources.add(() -> MoreExecutors.shutdownAndAwaitTermination(timer, SHUTDOWN_TIMEOUT));
    timer.scheduleWithFixedDelay(
        replica::maintainKeys, 0, Replica.KEY_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    resources.close();
  }
}
