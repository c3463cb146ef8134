// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.cli.offline.report.DiskReport.Decrypted;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
import io.pawl.app.cli.offline.report.LogOutline.Span;
import io.pawl.app.cli.offline.report.LogOutline.Writes;
import io.pawl.app.cli.offline.report.NonceLane.Use;
import io.pawl.app.cli.offline.report.TreeShape.Group;
import io.pawl.core.internal.protocol.json.Json;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes a [DiskReport] as plain text, in four parts: what a thief learns, what the KEK adds, the
/// verdict, and the problems. The first two are series of tables, each below a short explanation.
final class ReportText {
  private final List<String> paragraphs = new ArrayList<>();

  private ReportText() {}

  static String of(DiskReport report) {
    ReportText text = new ReportText();
    text.add(
        report.directory()
            + report
                .exposed()
                .member()
                .map(it -> " holds member %s of database %s.".formatted(it.id(), it.database()))
                .orElse(" holds no member."));
    text.addExposed(report.exposed());
    report.decrypted().ifPresent(decrypted -> text.addDecrypted(decrypted, report.exposed()));
    report.verdict().forEach(text::add);
    text.addProblems(report.problems());
    return String.join("\n\n", text.paragraphs);
  }

  private void add(String paragraph) {
    paragraphs.add(paragraph);
  }

  /// Adds a table below its caption, unless it has no rows.
  private <T> void addTable(
      String caption,
      String header,
      Bounded<T> rows,
      Function<T, List<? extends @Nullable Object>> cells) {
    if (!rows.isEmpty()) {
      String omitted = rows.omitted() == 0 ? "" : "\n(%s not shown)".formatted(rows.omitted());
      add(caption + "\n" + TextTable.format(header, rows.items(), cells) + omitted);
    }
  }

  private <T> void addTable(
      String caption,
      String header,
      List<T> rows,
      Function<T, List<? extends @Nullable Object>> cells) {
    addTable(caption, header, new Bounded<>(rows, 0), cells);
  }

  private void addExposed(Exposed exposed) {
    add("== What a thief learns without the KEK ==");
    addTable(
        "Files. Each encrypted file names its key.",
        "PATH, KIND, BYTES, KEYS",
        exposed.files(),
        file ->
            List.of(file.path(), inWords(file.kind()), file.bytes(), commaSeparated(file.keys())));
    exposed.log().ifPresent(this::addLog);
    addNonces(exposed.nonces());
    addTable(
        "Snapshots. Each holds the whole state, encrypted.",
        "UP TO ENTRY, BYTES, KEY, WRAPPED WITH KEK",
        exposed.snapshots(),
        it -> List.of(it.index(), it.bytes(), it.key(), it.kek()));
    exposed.store().ifPresent(this::addStore);
    add(
        "A thief also reads the members' addresses, the term and the vote, the request IDs, and when each"
            + " key in the log was created. RocksDB's file LOG adds a host name, paths and times.");
  }

  private void addLog(LogOutline log) {
    addTable(
        "Log. Only commits and claims are encrypted. Each shows its length, and its nonce names its writer.",
        "ENTRY, TERM, KEY, BYTES, COMMANDS, WRITTEN BY",
        log.spans(),
        span ->
            List.of(
                indexesOf(span),
                range(span.firstTerm(), span.lastTerm()),
                commaSeparated(span.keys()),
                span.bytes(),
                commandsOf(span),
                span.writers().stream().map(ReportText::describe).collect(joining("; "))));
    addTable(
        "Unencrypted commands. The latest members are %s.".formatted(log.members().inWords()),
        "ENTRY, COMMAND",
        log.events(),
        event -> List.of(event.index(), event.description()));
  }

  private static String commandsOf(Span span) {
    return span.commands().entrySet().stream()
        .map(it -> (it.getValue() == 1 ? "" : it.getValue() + " ") + inWords(it.getKey()))
        .collect(joining(", "));
  }

  private static String describe(Writes writes) {
    return "%s epoch %s #%s (%s bytes)"
        .formatted(
            writes.name().orElse("slot " + writes.slot()),
            writes.epoch(),
            range(writes.lowestCounter(), writes.highestCounter()),
            writes.bytes());
  }

  private void addNonces(List<NonceLane> lanes) {
    record Row(NonceLane lane, NonceLane.Epoch epoch) {}
    addTable(
        "Nonces in the log. A nonce is slot | epoch | counter, and each process registers an epoch of its own.\n"
            + "This report does not look for a repeated nonce. For that, run `pawl check-nonces`.",
        "KEY, SLOT, NAME, EPOCH, REGISTERED IN, CIPHERTEXTS, COUNTERS, ENTRIES",
        lanes.stream()
            .flatMap(lane -> lane.epochs().stream().map(it -> new Row(lane, it)))
            .toList(),
        row -> {
          Optional<Use> used = row.epoch().used();
          return List.of(
              row.lane().key(),
              row.lane().slot(),
              row.lane().name().orElse(""),
              row.epoch().epoch(),
              row.epoch().registeredAt().map(index -> "entry " + index).orElse(""),
              used.map(Use::count).orElse(0L),
              used.map(it -> range(it.lowestCounter(), it.highestCounter())).orElse(""),
              used.map(it -> range(it.firstIndex(), it.lastIndex())).orElse(""));
        });
  }

  private void addStore(StoreOutline store) {
    String caption =
        "Store. The engine %s holds numbered pages, encrypted and padded. Pages: %s. Bytes: %s. Listed as replaced: %s."
            .formatted(store.engine(), store.pages(), store.bytes(), store.replacedPages());
    if (store.sizes().isEmpty()) {
      add(caption); // Without rows, addTable would leave out these totals too.
    }
    addTable(
        caption,
        "BYTES, PAGES",
        store.sizes(),
        size -> List.of(range(size.minBytes(), size.maxBytes()), size.pages()));
  }

  private void addDecrypted(Decrypted decrypted, Exposed exposed) {
    add("== What KEK %s adds ==".formatted(decrypted.kek()));
    decrypted.state().ifPresent(this::addState);
    decrypted.tree().ifPresent(this::addTree);
    exposed.log().ifPresent(log -> addContents(log.spans(), decrypted.log()));
  }

  private void addState(StateOutline state) {
    add(
        "The state in %s is at entry %s and revision %s.%s"
            .formatted(
                state.source(),
                state.appliedIndex(),
                state.revision(),
                state.isComplete() ? "" : " Damage hides some of its rows."));
    addTable(
        "Key ring, wrapped with KEK %s. Former KEKs: %s. Retired keys: %s."
            .formatted(
                state.kek().orElse("unknown"),
                new Bounded<>(state.formerKeks(), 0).inWords(),
                state.retiredKeys().inWords()),
        "KEY, PURPOSE, STATE, CREATED, PROTECTS",
        state.keys(),
        key ->
            List.of(
                key.id(),
                key.purpose(),
                key.isActive() ? "active" : "old",
                key.created().truncatedTo(ChronoUnit.SECONDS),
                key.files().map(path -> path.substring(path.lastIndexOf('/') + 1)).inWords()));
    addTable(
        "Writer registry. Under each key, a slot has one owner, and no epoch is granted twice.",
        "KEY, SLOT, NAME, NODE ID, EPOCHS",
        state.registry(),
        row ->
            List.of(
                row.key(),
                row.slot(),
                row.name().orElse(""),
                row.nodeId(),
                range(row.firstEpoch(), row.lastEpoch())));
    addTable(
        "Tables. Those that start with ! are Pawl's own.",
        "TABLE, ROWS, BYTES",
        state.tables(),
        table -> List.of(table.name(), table.rows(), table.bytes()));
  }

  private void addTree(TreeShape tree) {
    addTable(
        "Tree of pages, from the root to the leaves. Values with a page of their own: %s (%s bytes)."
            .formatted(tree.overflowPages(), tree.overflowBytes()),
        "DEPTH, PAGES, UNREADABLE, BYTES, CHILDREN, ROWS",
        IntStream.range(0, tree.levels().size()).boxed().toList(),
        depth -> {
          List<Group> groups = tree.levels().get(depth).groups();
          return List.of(
              depth,
              groups.stream().mapToLong(Group::pages).sum(),
              groups.stream().mapToLong(Group::unreadablePages).sum(),
              groups.stream().mapToLong(Group::bytes).sum(),
              groups.stream().mapToLong(Group::children).sum(),
              groups.stream().mapToLong(Group::rows).sum());
        });
  }

  private void addContents(List<Span> spans, List<SpanContent> contents) {
    record Row(Span span, SpanContent content) {
      long unauthenticated() {
        return span.entries() - content.authenticEntries();
      }
    }
    addTable(
        "Decrypted log.",
        "ENTRY, COMMITS, CLAIMS, ROWS WRITTEN, TABLES, NOT AUTHENTICATED",
        Streams.zip(spans.stream(), contents.stream(), Row::new)
            .filter(row -> !row.span().writers().isEmpty() || row.unauthenticated() > 0)
            .toList(),
        row ->
            List.of(
                indexesOf(row.span()),
                row.content().commits(),
                row.content().claims(),
                row.content().rowsWritten(),
                commaSeparated(row.content().tables()),
                row.unauthenticated()));
  }

  private void addProblems(Bounded<ScanProblem> problems) {
    if (problems.isEmpty()) {
      return;
    }
    add("== Problems ==");
    Multimaps.index(problems.items(), ScanProblem::sentinel)
        .asMap()
        .values()
        .forEach(alike -> add(describeAlike(List.copyOf(alike))));
    if (problems.omitted() > 0) {
      add("(%s not shown)".formatted(problems.omitted()));
    }
  }

  /// Problems of one kind have the same remedy, so only the last one is printed with it.
  private static String describeAlike(List<ScanProblem> alike) {
    return alike.subList(0, alike.size() - 1).stream()
            .map(problem -> problem.sentinel() + ": " + problem.detail() + "\n")
            .collect(joining())
        + alike.getLast();
  }

  private static String indexesOf(Span span) {
    return range(span.firstIndex(), span.lastIndex());
  }

  private static String range(long first, long last) {
    return first == last ? Long.toString(first) : first + "-" + last;
  }

  private static String inWords(Enum<?> constant) {
    return Json.name(constant).replace('_', ' ');
  }

  private static String commaSeparated(List<?> items) {
    return Joiner.on(", ").join(items);
  }
}
