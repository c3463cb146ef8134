// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.LossyStore;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;

/// A real engine, one of whose calls fails as it would on a full or faulty disk. A failed sync
/// loses the commits since the last one, as a failed `fsync` does on Linux.
final class FailingEngine implements Engine {
  /// The detail of every failure.
  static final String CAUSE = "Injected I/O error.";

  enum Call {
    OPEN,
    GET,
    SCAN,
    COMMIT,
    SYNC,
    VERIFY_FILES,
    CLOSE
  }

  /// Which calls fail after the first one.
  enum Outage {
    /// None.
    ONE_CALL,

    /// Those on the same store, as after a failed write of MVStore.
    UNTIL_REOPENED,

    /// Those on any store, until [#endOutage].
    WHOLE_DISK
  }

  /// A kind of call. Those of the scrub are separate, because it runs beside everything else.
  record Site(Call call, boolean isScrub) {}

  private record Plan(Site site, int number, Outage outage) {}

  private final Engine engine;
  private final Multiset<Site> calls = ConcurrentHashMultiset.create();
  private final Set<WriterRegistryStore> openStores = ConcurrentHashMap.newKeySet();
  private Optional<Plan> plan = Optional.empty();
  private Optional<Outage> outage = Optional.empty();
  private volatile boolean hasRetriedFailedWrite;

  FailingEngine(Engine engine) {
    this.engine = engine;
  }

  /// How many calls a site has made so far.
  int count(Site site) {
    return calls.count(site);
  }

  /// Fails the n-th call of a site from now on, counting from 1.
  synchronized void fail(Site site, int n, Outage outage) {
    plan = Optional.of(new Plan(site, count(site) + n, outage));
  }

  /// True from the failure of the planned call until [#endOutage].
  synchronized boolean hasFailed() {
    return outage.isPresent();
  }

  synchronized void endOutage() {
    outage = Optional.empty();
  }

  /// Whether any store was asked to commit after a failed commit, or to sync after a failed sync.
  boolean hasRetriedFailedWrite() {
    return hasRetriedFailedWrite;
  }

  Set<WriterRegistryStore> openStores() {
    return Set.copyOf(openStores);
  }

  /// Counts a call, and returns the outage that fails it.
  private synchronized Optional<Outage> outageAt(Call call) {
    Site site = new Site(call, Thread.currentThread().getName().startsWith("pawl-scrub"));
    calls.add(site);
    if (plan.filter(it -> it.site().equals(site) && it.number() == count(site)).isPresent()) {
      outage = plan.map(Plan::outage);
      return outage;
    }
    return outage.filter(it -> it == Outage.WHOLE_DISK);
  }

  private static Fault failure() {
    return StoreError.STORE_UNAVAILABLE.fault(CAUSE);
  }

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    if (outageAt(Call.OPEN).isPresent()) {
      throw failure();
    }
    Store store = new Store(directory, engine.open(directory));
    openStores.add(store);
    return store;
  }

  private final class Store implements WriterRegistryStore {
    private final Path directory;
    private final WriterRegistryStore files;
    private final LossyStore writer;
    private final Set<Call> failedWrites = EnumSet.noneOf(Call.class);
    private volatile boolean isBroken;

    Store(Path directory, WriterRegistryStore files) {
      this.directory = directory;
      this.files = files;
      this.writer = new LossyStore(files);
    }

    private boolean fails(Call call) {
      Optional<Outage> cause = outageAt(call);
      if (cause.equals(Optional.of(Outage.UNTIL_REOPENED))) {
        isBroken = true;
      }
      return cause.isPresent() || isBroken;
    }

    private void beforeRead(Call call) {
      if (fails(call)) {
        throw failure();
      }
    }

    private void beforeWrite(Call call) {
      if (failedWrites.contains(call)) {
        hasRetriedFailedWrite = true;
      }
      if (fails(call)) {
        failedWrites.add(call);
        if (call == Call.SYNC) {
          writer.lose(Integer.MAX_VALUE);
        }
        throw failure();
      }
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
      beforeRead(Call.GET);
      return files.get(key);
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      beforeRead(Call.SCAN);
      files.scan(from, visitor);
    }

    @Override
    public void verifyFiles(IntConsumer pace) {
      beforeRead(Call.VERIFY_FILES);
      files.verifyFiles(pace);
    }

    @Override
    public synchronized void commit(Map<Bytes, Optional<Bytes>> changes) {
      beforeWrite(Call.COMMIT);
      writer.commit(changes);
    }

    @Override
    public synchronized void sync() {
      beforeWrite(Call.SYNC);
      writer.sync();
    }

    /// A failed close releases the files, but leaves them as a crash does.
    @Override
    public synchronized void close() {
      if (!openStores.remove(this)) {
        return;
      }
      if (!fails(Call.CLOSE)) {
        files.close();
        return;
      }
      writer.lose(Integer.MAX_VALUE);
      files.close();
      directory.resolve("pawl.closed").toFile().delete();
      throw failure();
    }
  }
}
