// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.store;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/// One member's state on disk: an ordered map of byte strings, whose values are called *rows*. This
/// is the port that a storage engine implements.
///
/// Despite its name, the interface has no notion of a writer or an epoch, because the registry's
/// rules belong to the domain. An engine only stores the outcome, so members on different engines
/// cannot decide differently.
///
/// `docs/guides/add-a-storage-engine.md` shows a complete engine and the contract tests it must
/// pass.
///
/// ## Durability
///
/// The replicated log serves as the write-ahead log, so an engine needs none of its own. A crash
/// may lose the commits since the last [#sync], and the member then replays the log from the stored
/// position. What survives must be a *prefix* of the commits, with no gaps and no partial commit.
/// Otherwise, the replay could miss a registration, and a nonce could repeat. An engine that cannot
/// guarantee this must report `STORE_CORRUPTED` when it is opened after a crash, and the member
/// rebuilds the store.
///
/// ## Limits
///
/// A member cannot skip a log entry, so it halts if its engine rejects a commit. An engine must
/// therefore accept everything up to the four limits below, which Pawl never exceeds. The memory
/// for a commit may depend on the size of its changes, but not on the rows that they replace or lie
/// next to, because those can add up to gigabytes.
///
/// ## Concurrency and failures
///
/// One thread commits at a time, while any number of threads read. A scan's visitor may itself
/// read, commit or throw. Failures are reported as a [io.pawl.domain.fault.Fault]:
/// `STORE_CORRUPTED` if the files are corrupted, `STORE_UNAVAILABLE` if they cannot be read or
/// written, and `STORE_CLOSED` after [#close]. An engine that notices that its directory was moved
/// reports `DIRECTORY_REPLACED`.
///
/// An engine need not recover from a failure while it is open. Once a commit or a sync has failed,
/// the caller only closes the store. Opening it again must then give the same guarantees as after a
/// crash.
///
/// ## What is stored
///
/// An engine need not know this. It explains where the limits come from.
///
/// - The registry application, `app/registry`, stores the writer registry directly. Each slot has
///   one row, which records the first and the latest epoch that its writer was granted. One more
///   row holds the cluster's id and the position of the last applied log entry. These rows contain
///   no secret, and are not encrypted.
/// - The library, `app/core`, keeps the registry and all other tables in a B+ tree of its own. The
///   engine holds that tree's encrypted pages, and a few rows of bookkeeping.
public interface WriterRegistryStore extends OrderedBytes, AutoCloseable {
  /// The length of the longest key, which is that of a registry row. The library's keys have at
  /// most 17 bytes. The limit also applies to lookups and scans, and only a scan may have an empty
  /// key.
  int MAX_KEY_BYTES = 27;

  /// The length of the largest row: the library's largest value, of 17,000,000 bytes, once it is
  /// padded and encrypted.
  int MAX_ROW_BYTES = 17_000_464;

  /// The total length of the keys and rows in one commit. The library writes its pages in steps of
  /// about 128 KiB, and a step ends after a larger value, so this is the largest row and a margin.
  int MAX_COMMIT_BYTES = 17 << 20;

  /// The number of keys in one commit. The registry application installs a snapshot in one commit,
  /// of up to 65,536 slots and the position. The library changes fewer than 20,000 keys at once.
  int MAX_COMMIT_CHANGES = 65_537;

  /// A storage engine. The library discovers it through [java.util.ServiceLoader].
  interface Engine {

    /// Returns the name that selects this engine in a node's configuration: lowercase letters and
    /// digits.
    String name();

    /// Checks that this engine can run, for example by loading its native library. A node of the
    /// library calls this at startup, because it opens no store until it belongs to a cluster.
    ///
    /// @throws io.pawl.domain.fault.Fault `NATIVE_LIBRARY_UNAVAILABLE` or `STORE_UNSUPPORTED`
    default void check() {}

    /// Opens the store in a directory reserved for it, creating an empty store if the directory is
    /// empty.
    ///
    /// A failure is a [io.pawl.domain.fault.Fault], whose sentinel tells the caller whether it may
    /// delete the files:
    ///
    /// - `STORE_CORRUPTED`: the files are corrupted, or the engine cannot recover from an unclean
    ///   shutdown. The caller may delete them and rebuild the store from a snapshot and the log.
    /// - `STORE_LOCKED`: the store is already open, in this process or another.
    /// - `STORE_UNAVAILABLE`: the files cannot be read or written, but may be intact.
    /// - `STORE_UNSUPPORTED`: this version of the engine cannot read the files, or does not run on
    ///   this platform.
    /// - `NATIVE_LIBRARY_UNAVAILABLE`: the engine did not load, and has not read the files.
    WriterRegistryStore open(Path directory);

    /// Opens a closed store for `pawl inspect`, as far as its files allow. Neither this method nor
    /// its result may create, change or lock a file, because the directory may be evidence. An
    /// engine need not support this.
    ///
    /// @throws io.pawl.domain.fault.Fault as [#open] does
    default ReadOnly openReadOnly(Path directory) {
      throw StoreError.STORE_UNSUPPORTED.fault(
          "The engine %s cannot open %s without changing it.", name(), directory);
    }
  }

  /// A store that can only be read, by one thread. Its files may be damaged. A read that meets the
  /// damage throws a [io.pawl.domain.fault.Fault] or returns wrong rows, and others still succeed.
  interface ReadOnly extends OrderedBytes, AutoCloseable {

    /// Checks the files against the engine's own checksums.
    ///
    /// @throws io.pawl.domain.fault.Fault `STORE_CORRUPTED` if a member would discard them
    void verify();

    @Override
    void close();
  }

  /// Applies a set of changes atomically. They are visible to readers when this method returns, but
  /// need not be durable until the next [#sync].
  ///
  /// @param changes the new row for each key, or `Optional.empty()` to delete the key. A row of
  ///   zero bytes is not a deletion
  void commit(Map<Bytes, Optional<Bytes>> changes);

  /// Makes all previous commits durable, so that their entries can be purged from the log.
  void sync();

  /// Prepares for the library's *scrub*, a background check that calls this method and then reads
  /// and authenticates every page. A cache must not hide corrupt files from that check. An engine
  /// either rereads its files and checks its own checksums, or drops its cache. Without a cache, it
  /// need not do anything.
  ///
  /// @param pace receives the number of bytes of each read. It may block, or throw to end the check
  default void verifyFiles(IntConsumer pace) {}

  /// Makes all commits durable and releases the files. Has no effect if already closed.
  @Override
  void close();
}
