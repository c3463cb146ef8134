// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Filter;
import org.rocksdb.HyperClockCache;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.WriteOptions;

/**
 * The settings of a database. Together, its cache and its buffers take about 64 MB, however large
 * the database is. RocksDB verifies the checksum of everything that it reads.
 */
final class RocksOptions implements AutoCloseable {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int ANY_BLOCK_SIZE = 0;
  private static final int DEFAULT_SHARDS = -1;
  private static final boolean REFUSES_WHEN_FULL = false;

  private final Cache blocks =
      new HyperClockCache(32 * MIB, ANY_BLOCK_SIZE, DEFAULT_SHARDS, REFUSES_WHEN_FULL);
  private final Filter bloom = new BloomFilter();
  private final Options database;

  /** A scan may read everything. It must not displace the blocks that point reads need. */
  private final ReadOptions scanning = new ReadOptions().setFillCache(false);

  /** The replicated log is the journal. */
  private final WriteOptions withoutJournal = new WriteOptions().setDisableWAL(true);

  RocksOptions() {
    this.database =
        new Options()
            .setCreateIfMissing(true)
            // Opens every table with the database, so that a missing one is noticed.
            .setMaxOpenFiles(-1)
            // One flush and one compaction at a time: the node needs the processor, too.
            .setMaxBackgroundJobs(2)
            // Values are encrypted, and most other rows are short.
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setWriteBufferSize(32 * MIB)
            // One thread commits. Without this, RocksDB would not keep its position between
            // insertions.
            .setAllowConcurrentMemtableWrite(false)
            // Small write buffers save memory, but should not cause more compactions.
            .setLevel0FileNumCompactionTrigger(8)
            // Writes tables out gradually. One large sync would stall the syncs of the log.
            .setBytesPerSync(MIB)
            // Most reads are of rows that were just written, or do not exist.
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(0.05)
            .setTableFormatConfig(tables())
            // No statistics: they need a thread, and no one reads them.
            .setStatsDumpPeriodSec(0)
            .setStatsPersistPeriodSec(0)
            // At most three info logs of one MiB, with warnings and errors.
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(MIB)
            .setKeepLogFileNum(3);
  }

  private BlockBasedTableConfig tables() {
    return new BlockBasedTableConfig()
        .setBlockCache(blocks)
        // Counts filters and indexes as part of the cache. Otherwise, they grow with the database.
        .setCacheIndexAndFilterBlocks(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        // Skips tables that do not have the row.
        .setFilterPolicy(bloom)
        // A hash finds the row in its block, so blocks can be long, and their index is short.
        .setBlockSize(16 * KIB)
        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash);
  }

  Options database() {
    return database;
  }

  ReadOptions scanning() {
    return scanning;
  }

  WriteOptions withoutJournal() {
    return withoutJournal;
  }

  /** Close the database first. */
  @Override
  public void close() {
    withoutJournal.close();
    scanning.close();
    database.close();
    bloom.close();
    blocks.close();
  }
}
