// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.wire.Sentinels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The slices that make up a state machine. Every member must have the same ones, so a catalog is a
 * fixed list in the code, and never depends on a setting or on the class path. Immutable.
 */
public final class Catalog {
  private final Slices slices;
  private final Sentinels sentinels;
  private final Map<Integer, Function<ByteReader, Command>> commands = new LinkedHashMap<>();

  private final NavigableMap<Bytes, TableSpec> tables = new TreeMap<>();
  private final Map<Integer, RefusalCode> refusals = new TreeMap<>();

  /**
   * Combines slices with the state machine's own.
   *
   * @throws IllegalArgumentException if two claim the same opcode, refusal code, sentinel name or
   *     row
   */
  public Catalog(List<Slice> contents) {
    List<Slice> all = Stream.concat(Stream.of(new MachineSlice()), contents.stream()).toList();
    slices = new Slices(all, refusals.values(), tables);
    all.forEach(slice -> slice.declare(new Claims()));
    sentinels =
        Sentinels.CORE.with(
            refusals.values().stream().map(it -> it.format().sentinel()).toArray(Sentinel[]::new));
  }

  /** Returns a catalog with these slices and one more. */
  public Catalog with(Slice another) {
    // The first slice is the state machine's own, which every catalog adds.
    return new Catalog(
        Stream.concat(slices.implementing(Slice.class).stream().skip(1), Stream.of(another))
            .toList());
  }

  private final class Claims implements Schema {
    @Override
    public Slices slices() {
      return slices;
    }

    @Override
    public void command(int opcode, Function<ByteReader, Command> decoder) {
      claim("Opcode", commands, opcode, decoder);
    }

    @Override
    public void tables(List<TableSpec> declared) {
      declared.forEach(Catalog.this::claim);
    }

    @Override
    public void refusals(RefusalCode... codes) {
      for (RefusalCode code : codes) {
        claim("Refusal code", refusals, code.format().layout().code(), code);
      }
    }
  }

  private static <T> void claim(String what, Map<Integer, T> claimed, int code, T value) {
    checkArgument(
        claimed.putIfAbsent(code, value) == null,
        "%s %s is used twice. Choose another.",
        what,
        code);
  }

  private void claim(TableSpec table) {
    Bytes prefix = table.prefix();
    checkArgument(
        tables.keySet().stream().noneMatch(it -> it.startsWith(prefix) || prefix.startsWith(it)),
        "Table %s overlaps another. Choose another prefix.",
        table.name());
    checkArgument(
        prefix.compareTo(State.APPLIED) >= 0, "Table %s must sort after !applied.", table.name());
    tables.put(prefix, table);
  }

  public Slices slices() {
    return slices;
  }

  /** The errors with which this state machine can refuse a proposal. */
  public Sentinels sentinels() {
    return sentinels;
  }

  /** Presents rows as the state of this catalog's state machine. */
  public State state(OrderedBytes rows) {
    return new State(rows, slices);
  }

  /** The prefixes of the tables {@linkplain TableSpec#withSecretKeys with secret keys}. */
  public List<Bytes> tablesWithSecretKeys() {
    return tables.values().stream()
        .filter(TableSpec::hasSecretKeys)
        .map(TableSpec::prefix)
        .toList();
  }

  /** The inverse of {@link Proposal#encode}. */
  public Decoded<List<Proposal>> decodeEntry(Bytes entry) {
    return Decoded.parse(entry, CoreError.ENTRY_MALFORMED, in -> in.listToEnd(this::readProposal));
  }

  /** The inverse of {@link Command#encode}. */
  public Decoded<Command> decodeCommand(Bytes command) {
    return Decoded.parse(command, CoreError.ENTRY_MALFORMED, this::readCommand);
  }

  private Proposal readProposal(ByteReader in) {
    RequestId id = RequestId.read(in);
    int kind = in.u8("guard");
    Guard guard =
        kind == Guard.NO_GUARD ? Guard.NONE : Extension.of(slices).readGuard(kind, in, slices);
    return new Proposal(id, decodeCommand(in.blob("command")).orElseThrow(), guard);
  }

  private Command readCommand(ByteReader in) {
    int opcode = in.u8("opcode");
    Function<ByteReader, Command> decoder = commands.get(opcode);
    if (decoder == null) {
      throw CoreError.ENTRY_OPCODE_UNKNOWN.fault("Unknown opcode %02x.", opcode);
    }
    return decoder.apply(in);
  }
}
