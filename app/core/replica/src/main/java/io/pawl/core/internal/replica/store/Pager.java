// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.primitives.Longs;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.StackReserve;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Moves pages between the engine, which has only their ciphertext, and a cache, which has their
/// plaintext. No page leaves this class unless it matches its [PageRef]. Thread-safe.
final class Pager {
  private static final Bytes PAGES = Bytes.utf8("page:");

  /// Sorts after the name of every page.
  static final Bytes END_OF_PAGES = Bytes.utf8("page;");

  /// The estimated heap that an entry of the cache takes besides its page.
  private static final int CACHE_OVERHEAD_BYTES = 160;

  private final WriterRegistryStore engine;
  private final PageCipher cipher;
  private final Cache<PageRef, byte[]> cache;

  Pager(WriterRegistryStore engine, PageCipher cipher, Cache<PageRef, byte[]> cache) {
    this.engine = engine;
    this.cipher = cipher;
    this.cache = cache;
  }

  /// Returns a cache that evicts on its callers' threads. Several stores can share it, because a
  /// reference stands for one content.
  static Cache<PageRef, byte[]> newCache(long maxBytes) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(maxBytes)
        .weigher((PageRef _, byte[] page) -> CACHE_OVERHEAD_BYTES + page.length)
        .build();
  }

  /// The key under which the engine stores a page.
  static Bytes nameOf(long id) {
    return PAGES.concat(Rows.u64(id));
  }

  /// The inverse of [#nameOf].
  ///
  /// @throws Fault `STORE_CORRUPTED` if the name has no valid ID
  static long idOf(Bytes name) {
    if (name.length() == PAGES.length() + Long.BYTES) {
      long id = Longs.fromByteArray(name.suffix(PAGES.length()).toArray());
      if (id >= 0) {
        return id;
      }
    }
    throw StoreError.STORE_CORRUPTED.fault("A page has a malformed ID.");
  }

  /// Reads a page, and keeps it in the cache.
  byte[] read(PageRef ref) {
    byte[] page = cache.getIfPresent(ref);
    if (page == null) {
      StackReserve.LARGE.require(); // This may be an application's thread.
      page = readFromEngine(ref);
      cache.put(ref, page);
    }
    return page;
  }

  /// Reads a page that will not be needed again, and so must not displace others in the cache.
  byte[] readOnce(PageRef ref) {
    byte[] page = cache.policy().getIfPresentQuietly(ref);
    return page == null ? readFromEngine(ref) : page;
  }

  /// Reads a page, even if it is in the cache.
  ///
  /// @throws Fault `STORE_CORRUPTED` unless the engine has exactly the page that was written
  byte[] readFromEngine(PageRef ref) {
    return read(engine, cipher, ref);
  }

  /// Like [#readFromEngine], for a store that has no cache.
  static byte[] read(OrderedBytes engine, PageCipher cipher, PageRef ref) {
    Bytes name = nameOf(ref.id());
    byte[] ciphertext =
        ByteViews.arrayOf(engine.get(name).orElseThrow(() -> corrupt(ref, "is missing")));
    if (ciphertext.length < PageCipher.TAG_BYTES || !PageRef.to(ref.id(), ciphertext).equals(ref)) {
      throw corrupt(ref, "is stale, misplaced or modified");
    }
    return cipher
        .decrypt(name, ciphertext)
        .orElseThrow(() -> corrupt(ref, "failed authentication"));
  }

  private static Fault corrupt(PageRef ref, String finding) {
    return notAuthentic("Page %s of the store %s.".formatted(ref.id(), finding));
  }

  /// Returns the fault for a store that differs from what was written, although its engine has
  /// noticed nothing. Its cause is `INTEGRITY`, which distinguishes it from the corruption that an
  /// engine reports.
  static Fault notAuthentic(String detail) {
    return new Fault(StoreError.STORE_CORRUPTED, detail, CoreError.INTEGRITY.fault(detail));
  }

  /// The pages that one step of a flush writes and replaces. Not thread-safe.
  final class Batch {
    private final Map<Bytes, Optional<Bytes>> written = new HashMap<>();
    private final Map<PageRef, byte[]> toCache = new HashMap<>();
    private final List<PageRef> replaced = new ArrayList<>();
    private long nextId;

    /// Starts a batch whose pages get consecutive IDs.
    Batch(long firstId) {
      this.nextId = firstId;
    }

    boolean isCached(PageRef ref) {
      return cache.policy().getIfPresentQuietly(ref) != null;
    }

    /// Reads a page, and [drops][#drop] it.
    byte[] take(PageRef ref) {
      drop(ref);
      return readOnce(ref);
    }

    /// Records that the new tree will not have a page.
    void drop(PageRef ref) {
      replaced.add(ref);
    }

    PageRef write(byte[] plaintext, boolean shouldCache) {
      long id = nextId++;
      Bytes name = nameOf(id);
      byte[] ciphertext = cipher.encrypt(name, plaintext);
      written.put(name, Optional.of(Bytes.wrap(ciphertext)));
      PageRef ref = PageRef.to(id, ciphertext);
      if (shouldCache) {
        toCache.put(ref, plaintext);
      }
      return ref;
    }

    long nextId() {
      return nextId;
    }

    /// Negative if the tree shrinks.
    int addedPages() {
      return written.size() - replaced.size();
    }

    long[] replacedIds() {
      return replaced.stream().mapToLong(PageRef::id).toArray();
    }

    /// Stores the pages, atomically with some other rows of the engine.
    void commitWith(Map<Bytes, Optional<Bytes>> others) {
      Map<Bytes, Optional<Bytes>> rows = new HashMap<>(written);
      rows.putAll(others);
      engine.commit(rows);
      cache.invalidateAll(replaced);
      cache.putAll(toCache);
    }
  }
}
