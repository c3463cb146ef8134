// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.LogOutline.Kind;
import io.pawl.app.cli.offline.report.LogOutline.Span;
import io.pawl.app.cli.offline.report.LogOutline.Writes;
import io.pawl.app.cli.offline.report.SpanContent;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Write;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Summarizes the entries of a log in a limited number of [spans][Span]. Each entry starts as a
/// span of its own, and neighboring spans are merged as the log grows. What the KEK reveals of each
/// span is kept in a second list, which is merged in step with the first.
final class LogStrip {
  /// The most keys that a span or a file lists. An intact one has few.
  static final int MAX_KEYS = 16;

  private static final SpanContent NOT_AUTHENTIC = new SpanContent(0, 0, 0, 0, List.of());

  private final Buckets<Span> spans = new Buckets<>(LogOutline.MAX_SPANS, LogStrip::merge);
  private final Buckets<SpanContent> contents =
      new Buckets<>(LogOutline.MAX_SPANS, LogStrip::merge);

  /// @param decrypted the entry's commands, if it has been authenticated
  void add(DecodedEntry entry, List<VisibleCommand> visible, Optional<List<Command>> decrypted) {
    StoredEntry stored = entry.stored();
    Map<Kind, Long> kinds = new EnumMap<>(Kind.class);
    visible.forEach(command -> kinds.merge(command.kind(), 1L, Long::sum));
    spans.add(
        new Span(
            stored.index(),
            stored.index(),
            stored.term(),
            stored.term(),
            /* entries= */ 1,
            stored.size(),
            entry.keyIds(),
            Maps.immutableEnumMap(kinds),
            mergeByProcess(entry.envelopes().stream().map(LogStrip::writesOf))));
    contents.add(decrypted.map(LogStrip::contentOf).orElse(NOT_AUTHENTIC));
  }

  long entryCount() {
    return spans.itemCount();
  }

  /// Returns the spans with their writers' names. Those are added last, because a later entry can
  /// reveal the name of an earlier writer.
  List<Span> spans(WriterNames names) {
    return spans.toList().stream()
        .map(span ->
            new Span(
                span.firstIndex(),
                span.lastIndex(),
                span.firstTerm(),
                span.lastTerm(),
                span.entries(),
                span.bytes(),
                span.keys(),
                span.commands(),
                span.writers().stream().map(writes -> withName(writes, names)).toList()))
        .toList();
  }

  List<SpanContent> contents() {
    return contents.toList();
  }

  private static Writes writesOf(Envelope envelope) {
    Nonce nonce = envelope.nonce();
    return new Writes(
        envelope.dek().value(),
        nonce.slot().toString(),
        /* name= */ Optional.empty(),
        nonce.epoch().value(),
        nonce.counter(),
        nonce.counter(),
        /* count= */ 1,
        plaintextLengthOf(envelope));
  }

  private static int plaintextLengthOf(Envelope envelope) {
    int tagLength = Envelope.OVERHEAD - Envelope.HEADER_LENGTH;
    return envelope.ciphertext().length() - tagLength;
  }

  private static Writes withName(Writes writes, WriterNames names) {
    return new Writes(
        writes.key(),
        writes.slot(),
        names.of(new NodeSlot(HexFormat.fromHexDigits(writes.slot()))),
        writes.epoch(),
        writes.lowestCounter(),
        writes.highestCounter(),
        writes.count(),
        writes.bytes());
  }

  private static List<Writes> mergeByProcess(Stream<Writes> writes) {
    record Writer(long key, String slot, int epoch) {}
    Map<Writer, Writes> merged = new LinkedHashMap<>();
    writes.forEach(
        it -> merged.merge(new Writer(it.key(), it.slot(), it.epoch()), it, LogStrip::merge));
    return merged.values().stream().limit(Span.MAX_WRITERS).toList();
  }

  private static SpanContent contentOf(List<Command> commands) {
    List<Commit> commits = ImmutableList.copyOf(Iterables.filter(commands, Commit.class));
    List<Write> writes = commits.stream().flatMap(commit -> commit.writes().stream()).toList();
    return new SpanContent(
        /* authenticEntries= */ 1,
        commits.size(),
        commands.stream().filter(Claim.class::isInstance).count(),
        writes.size(),
        firstTables(writes.stream().map(write -> StateTally.tableOf(write.key()))));
  }

  private static List<String> firstTables(Stream<String> tables) {
    return tables.distinct().sorted().limit(SpanContent.MAX_TABLES).toList();
  }

  private static Span merge(Span earlier, Span later) {
    Map<Kind, Long> commands = new EnumMap<>(Kind.class);
    commands.putAll(earlier.commands());
    later.commands().forEach((kind, count) -> commands.merge(kind, count, Long::sum));
    return new Span(
        earlier.firstIndex(),
        later.lastIndex(),
        earlier.firstTerm(),
        later.lastTerm(),
        earlier.entries() + later.entries(),
        earlier.bytes() + later.bytes(),
        Buckets.union(earlier.keys(), later.keys(), MAX_KEYS),
        Maps.immutableEnumMap(commands),
        mergeByProcess(Stream.concat(earlier.writers().stream(), later.writers().stream())));
  }

  private static Writes merge(Writes earlier, Writes later) {
    return new Writes(
        earlier.key(),
        earlier.slot(),
        earlier.name(),
        earlier.epoch(),
        Math.min(earlier.lowestCounter(), later.lowestCounter()),
        Math.max(earlier.highestCounter(), later.highestCounter()),
        earlier.count() + later.count(),
        earlier.bytes() + later.bytes());
  }

  private static SpanContent merge(SpanContent earlier, SpanContent later) {
    return new SpanContent(
        earlier.authenticEntries() + later.authenticEntries(),
        earlier.commits() + later.commits(),
        earlier.claims() + later.claims(),
        earlier.rowsWritten() + later.rowsWritten(),
        firstTables(Stream.concat(earlier.tables().stream(), later.tables().stream())));
  }
}
