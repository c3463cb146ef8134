// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/** A row of the state, with its key. */
public record Row(Bytes key, Bytes value) {
  static ByteWriter writeAll(ByteWriter out, List<Row> rows) {
    rows.forEach(row -> out.blob(row.key).blob(row.value));
    return out;
  }

  static List<Row> readAll(ByteReader in) {
    return in.listToEnd(each -> new Row(each.blob("key"), each.blob("row")));
  }
}
