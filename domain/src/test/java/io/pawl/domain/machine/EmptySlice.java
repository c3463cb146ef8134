// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A slice without commands, for tests that override one of its hooks. */
public class EmptySlice implements Slice {
  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of();
  }

  @Override
  public List<Table> tables(Slices all) {
    return List.of();
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of();
  }
}
