// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One of the systems under test, as an ordered map of [Records]. Unless the system runs with its
/// default settings, a write returns only once it is on disk. Thread-safe.
interface Store extends AutoCloseable {
  /// YCSB's name for its table.
  String TABLE = "usertable";

  /// Returns the latest acknowledged record.
  Optional<byte[]> get(String key) throws Exception;

  /// Like [#get], but may return whatever this member has.
  default Optional<byte[]> getStale(String key) throws Exception {
    return get(key);
  }

  /// Returns the first records from a key on, in the order of their keys.
  List<byte[]> scan(String from, int limit) throws Exception;

  /// Writes up to 100 records.
  void put(Map<String, byte[]> records) throws Exception;

  /// Atomically replaces some fields of a record, in the fastest way that the system has.
  void update(String key, byte[] fields) throws Exception;

  /// Replaces the data key, and returns once every member has re-encrypted its data.
  default void rekey() throws Exception {
    throw new UnsupportedOperationException("The benchmark cannot rekey this system.");
  }

  /// Whether this instance calls the leader. In a system without one, every instance does.
  default boolean isLeader() throws Exception {
    return true;
  }

  @Override
  void close();
}
