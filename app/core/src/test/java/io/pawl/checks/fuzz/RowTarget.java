// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.Formats;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.StoredRowCodec;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The rows of the replicated state. One that decodes must encode to the same bytes. The first byte
/// of the input selects the key, and the rest is the row.
final class RowTarget implements FuzzTarget {
  /// One key of each table.
  private final List<Bytes> keys = new ArrayList<>();

  private final Set<Bytes> seeds = new LinkedHashSet<>();

  /// Takes the seeds from the golden histories, which write every table.
  RowTarget() {
    List<String> tables = new ArrayList<>();
    for (GoldenHistory.Step step : GoldenHistory.allSteps()) {
      for (Map.Entry<Bytes, Bytes> row : step.after().entrySet()) {
        String table = Formats.tableOf(row.getKey());
        if (!tables.contains(table)) {
          tables.add(table);
          keys.add(row.getKey());
        }
        seeds.add(new ByteWriter().u8(tables.indexOf(table)).bytes(row.getValue()).toBytes());
      }
    }
  }

  @Override
  public List<Bytes> seeds() {
    return List.copyOf(seeds);
  }

  @Override
  public void test(Bytes input) {
    if (input.isEmpty()) {
      return;
    }
    Bytes key = keys.get(Byte.toUnsignedInt(input.toArray()[0]) % keys.size());
    Bytes row = input.suffix(1);
    Errors.unlessRejected(() -> reencode(key, row))
        .ifPresent(encoded -> assertThat(encoded).isEqualTo(row));
  }

  /// Asserts that a row decodes, and encodes to the same bytes.
  static void assertRoundTrips(Bytes key, Bytes row) {
    assertThat(reencode(key, row)).isEqualTo(row);
  }

  /// Decodes a row, and encodes the result. A row that has no encoder is only decoded.
  private static Bytes reencode(Bytes key, Bytes row) {
    Object decoded = Formats.decodeRow(key, row);
    return switch (Formats.tableOf(key)) {
      case "!applied" -> encode(State.readLastApplied(row));
      case "!cluster-version" -> ((ClusterVersion) decoded).writeTo(new ByteWriter()).toBytes();
      case "!encryption|keyring" -> KeyRingCodec.encode((KeyRing) decoded);
      case "!encryption|writers|" -> StoredRowCodec.encodeValue(((StoredRow) decoded).row());
      case "!result|" -> StoredResult.decode(row).orElseThrow().encode();
      default -> decoded instanceof Long number ? Rows.u64(number) : row;
    };
  }

  private static Bytes encode(AppliedEntry entry) {
    LogPosition position = entry.position();
    ByteWriter out =
        new ByteWriter().u64(position.term()).u64(position.index()).u64(entry.digest());
    if (entry.lineage() != 0) {
      out.u64(entry.lineage());
    }
    return out.toBytes();
  }
}
