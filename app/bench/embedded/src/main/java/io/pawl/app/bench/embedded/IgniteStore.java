// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import com.google.common.net.HostAndPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.cache.processor.MutableEntry;
import org.apache.ignite.IgniteCache;
import org.apache.ignite.IgniteCheckedException;
import org.apache.ignite.Ignition;
import org.apache.ignite.cache.CacheAtomicityMode;
import org.apache.ignite.cache.CacheEntryProcessor;
import org.apache.ignite.cache.CacheMode;
import org.apache.ignite.cache.CacheWriteSynchronizationMode;
import org.apache.ignite.cache.QueryEntity;
import org.apache.ignite.cache.query.SqlFieldsQuery;
import org.apache.ignite.calcite.CalciteQueryEngineConfiguration;
import org.apache.ignite.cluster.ClusterState;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.configuration.DataRegionConfiguration;
import org.apache.ignite.configuration.DataStorageConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.configuration.SqlConfiguration;
import org.apache.ignite.configuration.WALMode;
import org.apache.ignite.internal.IgniteEx;
import org.apache.ignite.internal.managers.encryption.GridEncryptionManager;
import org.apache.ignite.lang.IgniteCallable;
import org.apache.ignite.spi.communication.tcp.TcpCommunicationSpi;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;
import org.apache.ignite.spi.encryption.keystore.KeystoreEncryptionSpi;
import org.apache.ignite.ssl.SslContextFactory;

/// An embedded Apache Ignite server, with a replicated cache, native persistence, Transparent Data
/// Encryption and TLS.
///
/// To match Pawl, the cache is transactional, every member syncs a write before it is acknowledged,
/// and a read goes to the record's primary. With the default settings, none of that holds. A cache
/// has no order, so scans need the setting `sql`, which adds an index.
final class IgniteStore implements Store {
  private static final char[] PASSWORD = "benchmark".toCharArray();
  private static final long DATA_REGION_BYTES = 256L << 20;
  private static final int POLL_MILLIS = 20;

  /// Enough for YCSB's keys, so that a search of the index reads no records.
  private static final int INLINED_KEY_BYTES = 32;

  private final IgniteEx ignite;
  private final IgniteCache<String, byte[]> cache;

  IgniteStore(Settings settings) throws InterruptedException {
    ignite = (IgniteEx) Ignition.start(configuration(settings));
    List<String> peers = settings.list("peers");
    while (ignite.cluster().forServers().nodes().size() < peers.size()) {
      Thread.sleep(POLL_MILLIS);
    }
    if (settings.text("discovery").equals(peers.get(0))) {
      ignite.cluster().state(ClusterState.ACTIVE);
      ignite.getOrCreateCache(cacheConfiguration(settings));
    }
    while (ignite.cluster().state() != ClusterState.ACTIVE || ignite.cache(TABLE) == null) {
      Thread.sleep(POLL_MILLIS);
    }
    cache = ignite.cache(TABLE);
  }

  private static CacheConfiguration<String, byte[]> cacheConfiguration(Settings settings) {
    CacheConfiguration<String, byte[]> cache =
        new CacheConfiguration<String, byte[]>(TABLE)
            .setCacheMode(CacheMode.REPLICATED)
            .setEncryptionEnabled(true);
    if (!settings.keepsDefaults()) {
      cache
          .setAtomicityMode(CacheAtomicityMode.TRANSACTIONAL)
          .setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC)
          .setReadFromBackup(false);
    }
    if (settings.has("sql")) {
      cache.setQueryEntities(
          List.of(
              new QueryEntity(String.class.getName(), byte[].class.getName())
                  .setTableName(TABLE)
                  .addQueryField("k", String.class.getName(), null)
                  .addQueryField("v", byte[].class.getName(), null)
                  .setKeyFieldName("k")
                  .setValueFieldName("v")));
      cache.setSqlIndexMaxInlineSize(INLINED_KEY_BYTES);
    }
    return cache;
  }

  private static IgniteConfiguration configuration(Settings settings) {
    HostAndPort address = HostAndPort.fromString(settings.text("discovery"));
    TcpDiscoverySpi discovery =
        new TcpDiscoverySpi()
            .setLocalPort(address.getPort())
            .setLocalPortRange(0)
            .setIpFinder(new TcpDiscoveryVmIpFinder().setAddresses(settings.list("peers")));
    TcpCommunicationSpi communication = new TcpCommunicationSpi();
    communication.setLocalPort(HostAndPort.fromString(settings.text("communication")).getPort());

    DataRegionConfiguration region =
        new DataRegionConfiguration().setPersistenceEnabled(true).setMaxSize(DATA_REGION_BYTES);
    DataStorageConfiguration storage =
        new DataStorageConfiguration().setDefaultDataRegionConfiguration(region);
    if (!settings.keepsDefaults()) {
      storage.setWalMode(WALMode.FSYNC);
    }

    IgniteConfiguration configuration =
        new IgniteConfiguration()
            .setConsistentId(settings.text("name"))
            .setWorkDirectory(settings.text("data"))
            .setLocalHost(address.getHost())
            .setDiscoverySpi(discovery)
            .setCommunicationSpi(communication)
            .setSslContextFactory(tls(settings))
            .setEncryptionSpi(encryption(settings))
            .setDataStorageConfiguration(storage)
            .setClientConnectorConfiguration(null)
            .setConnectorConfiguration(null)
            .setMetricsLogFrequency(0);
    if (settings.has("sql")) {
      configuration.setSqlConfiguration(
          new SqlConfiguration()
              .setQueryEnginesConfiguration(new CalciteQueryEngineConfiguration()));
    }
    return configuration;
  }

  private static SslContextFactory tls(Settings settings) {
    SslContextFactory tls = new SslContextFactory();
    tls.setKeyStoreFilePath(settings.text("keyStore"));
    tls.setKeyStorePassword(PASSWORD);
    tls.setTrustStoreFilePath(settings.text("trustStore"));
    tls.setTrustStorePassword(PASSWORD);
    return tls;
  }

  private static KeystoreEncryptionSpi encryption(Settings settings) {
    KeystoreEncryptionSpi encryption = new KeystoreEncryptionSpi();
    encryption.setKeyStorePath(settings.text("masterKey"));
    encryption.setKeyStorePassword(PASSWORD);
    return encryption;
  }

  @Override
  public Optional<byte[]> get(String key) {
    return Optional.ofNullable(cache.get(key));
  }

  @Override
  public List<byte[]> scan(String from, int limit) {
    SqlFieldsQuery query =
        new SqlFieldsQuery("SELECT v FROM usertable WHERE k >= ? ORDER BY k LIMIT ?");
    return cache.query(query.setArgs(from, limit)).getAll().stream()
        .map(row -> (byte[]) row.get(0))
        .toList();
  }

  /// Sorts the keys, because concurrent batches could otherwise deadlock.
  @Override
  public void put(Map<String, byte[]> records) {
    cache.putAll(new TreeMap<>(records));
  }

  /// An entry processor takes fewer round trips than an explicit transaction.
  @Override
  public void update(String key, byte[] fields) {
    cache.invoke(key, new Merge(), (Object) fields);
  }

  private static final class Merge implements CacheEntryProcessor<String, byte[], Boolean> {
    private static final long serialVersionUID = 1;

    @Override
    public Boolean process(MutableEntry<String, byte[]> entry, Object... arguments) {
      entry.setValue(Records.merge(entry.getValue(), (byte[]) arguments[0]));
      return true;
    }
  }

  @Override
  public void rekey() {
    ignite.encryption().changeCacheGroupKey(List.of(TABLE)).get();
    ignite.compute().broadcast(new AwaitReencryption());
  }

  /// Re-encryption ends only with a checkpoint, and no public API starts one.
  private static final class AwaitReencryption implements IgniteCallable<Boolean> {
    private static final long serialVersionUID = 1;

    @Override
    public Boolean call() throws IgniteCheckedException, InterruptedException {
      IgniteEx local = (IgniteEx) Ignition.localIgnite();
      GridEncryptionManager encryption = local.context().encryption();
      int group = TABLE.hashCode();
      while (encryption.reencryptionInProgress(group)) {
        Thread.sleep(POLL_MILLIS);
        if (encryption.getBytesLeftForReencryption(group) == 0) {
          local.context().cache().context().database().waitForCheckpoint("rekey");
        }
      }
      return true;
    }
  }

  @Override
  public void close() {
    ignite.close();
  }
}
