// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogMac;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/// Copies all rows of a store to a file, and back. Such a snapshot lets the log delete its old
/// entries, and brings up to date a member that has missed them.
///
/// The file holds the keys and the rows, each with a length prefix, under one MAC. It is the same
/// for every engine, which is why a member can switch engines. The rows are no secret, and a full
/// registry takes about 4 MB, so the file is neither encrypted nor streamed.
final class RegistrySnapshots implements Snapshots {
  /// The MAC also covers this label, so that the MAC of a log entry is never valid for a snapshot.
  private static final byte[] CONTEXT = Bytes.utf8("pawl.registry.snapshot").toArray();

  /// About twice the size of a full registry. A longer file is cut off here, so its MAC fails.
  private static final int MAX_FILE_BYTES = 8 << 20;

  private final ClusterId cluster;
  private final WriterRegistryStore store;
  private final LogMac mac;

  RegistrySnapshots(ClusterId cluster, WriterRegistryStore store, LogMac mac) {
    this.cluster = cluster;
    this.store = store;
    this.mac = mac;
  }

  @Override
  public LogPosition writeSnapshot(Path file) {
    // A scan sees no later commit, so the rows match the position that it finds among them.
    Map<Bytes, Bytes> rows = new TreeMap<>();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          rows.put(key, row);
          return true;
        });
    store.sync(); // The log may next delete the entries that produced these rows.

    ByteWriter content = new ByteWriter();
    rows.forEach((key, row) -> content.blob(key).blob(row));
    try {
      DurableFile.create(file, Bytes.wrap(mac.authenticate(content.toBytes().toArray(), CONTEXT)));
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot write %s: %s.", file, e);
    }
    return lastApplied(rows).position();
  }

  /// The registry never deletes a row, so a snapshot overwrites all rows of an earlier state.
  @Override
  public void readSnapshot(Path file) {
    store.commit(Maps.transformValues(authenticRows(file), Optional::of));
  }

  @Override
  public AppliedEntry verifySnapshot(Path file, LongConsumer progress) {
    AppliedEntry last = lastApplied(authenticRows(file));
    progress.accept(file.toFile().length());
    return last;
  }

  @Override
  public DekId keyOfSnapshot(Path file) {
    return MacEnvelope.decode(Bytes.wrap(readFile(file))).orElseThrow().dek();
  }

  private Map<Bytes, Bytes> authenticRows(Path file) {
    byte[] envelope = readFile(file);
    try {
      return Rows.parse(Bytes.wrap(mac.verify(envelope, CONTEXT)), RegistrySnapshots::readRows);
    } catch (Fault e) {
      throw LogError.SNAPSHOT_MALFORMED.fault(e, "%s is not authentic. %s", file, e.detail());
    }
  }

  private static Map<Bytes, Bytes> readRows(ByteReader in) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    while (in.remaining() > 0) {
      rows.put(in.blob("key"), in.blob("row"));
    }
    return rows;
  }

  private static byte[] readFile(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_FILE_BYTES);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot read %s: %s.", file, e);
    }
  }

  private AppliedEntry lastApplied(Map<Bytes, Bytes> rows) {
    return RegistryApplier.decodeApplied(
        cluster, requireNonNull(rows.get(RegistryApplier.APPLIED)));
  }
}
