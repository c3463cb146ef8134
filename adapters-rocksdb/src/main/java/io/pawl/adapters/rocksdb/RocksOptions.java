// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Filter;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.WriteOptions;

/// The RocksDB options and the native objects they own. The block cache and two write buffers total
/// about 40 MB, regardless of the size of the database. RocksDB verifies checksums on every read by
/// default.
final class RocksOptions implements AutoCloseable {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int AUTO_ENTRY_CHARGE = 0;
  private static final int DEFAULT_SHARDS = -1;
  private static final boolean STRICT_CAPACITY_LIMIT = false;

  /// Mostly for indexes and filters. The library caches its pages itself, once decrypted.
  private final Cache blockCache =
      new HyperClockCache(8 * MIB, AUTO_ENTRY_CHARGE, DEFAULT_SHARDS, STRICT_CAPACITY_LIMIT);

  private final Filter bloom = new BloomFilter();
  final Options database;

  /// A scan may read the entire database, and must not evict the blocks that lookups need.
  final ReadOptions scanOptions = new ReadOptions().setFillCache(false);

  /// The replicated log already serves as the write-ahead log.
  final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);

  RocksOptions() {
    this.database =
        new Options()
            .setCreateIfMissing(true)
            // Open every SST at startup, so that a missing one is detected.
            .setMaxOpenFiles(-1)
            // One flush and one compaction at a time, to leave CPU time for serving requests.
            .setMaxBackgroundJobs(2)
            // Ciphertext does not compress, and the registry's rows are small.
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setWriteBufferSize(16 * MIB)
            // Commits never overlap. Non-concurrent inserts let the memtable resume its search
            // from the previous key.
            .setAllowConcurrentMemtableWrite(false)
            // Small write buffers produce more level-0 files, which should not mean more
            // compactions.
            .setLevel0FileNumCompactionTrigger(8)
            // A compaction would preallocate the size of its inputs, including their garbage. On a
            // nearly full disk, that can take the space that the Raft log needs.
            .setAllowFAllocate(false)
            // Sync SSTs incrementally. One large fsync would stall those of the Raft log.
            .setBytesPerSync(MIB)
            // Spare a lookup the search of a memtable that does not have its key.
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(0.05)
            .setTableFormatConfig(tableConfig())
            // Statistics need a background thread, and nothing reads them.
            .setStatsDumpPeriodSec(0)
            .setStatsPersistPeriodSec(0)
            // Keep at most three 1 MiB info logs, with warnings and errors only.
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(MIB)
            .setKeepLogFileNum(3);
  }

  private BlockBasedTableConfig tableConfig() {
    return new BlockBasedTableConfig()
        .setBlockCache(blockCache)
        // Charge filters and indexes to the cache, or their memory would grow with the database.
        .setCacheIndexAndFilterBlocks(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        // Split each index into blocks, so that a lookup stays cheap once they exceed the cache.
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        // Skip SSTs that do not contain the key.
        .setFilterPolicy(bloom)
        // A lookup that misses the cache reads and verifies a whole block.
        .setBlockSize(4 * KIB)
        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash);
  }

  /// Must be called after the database is closed.
  @Override
  public void close() {
    writeOptions.close();
    scanOptions.close();
    database.close();
    bloom.close();
    blockCache.close();
  }
}
