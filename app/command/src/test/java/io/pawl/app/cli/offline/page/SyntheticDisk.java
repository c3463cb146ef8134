// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.NonceLane;
import io.pawl.app.cli.offline.report.ScanProblem;
import io.pawl.app.cli.offline.report.SpanContent;
import io.pawl.app.cli.offline.report.StateOutline;
import io.pawl.app.cli.offline.report.StoreOutline;
import io.pawl.app.cli.offline.report.TreeShape;
import io.pawl.app.cli.offline.report.Unexamined;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Builds the report of a disk that would take too long to write, or that only an attacker would.
///
/// @param rows the number of rows, each of which one entry has committed
/// @param members the number of nodes that write
/// @param raftKeys the number of raft keys, each of which covers an equal part of the log
/// @param suffix ends every string that a real report takes from the disk
record SyntheticDisk(long rows, int members, int raftKeys, String suffix) {
  private static final long FIRST_RAFT_KEY = 4_000_000_000L;
  private static final long STORAGE_KEY = 1_926_352_102L;
  private static final int EPOCHS = 5;
  private static final int ROWS_PER_LEAF = 30;
  private static final int FANOUT = 70;
  private static final int PAGE_BYTES = 4112;
  private static final int LIST_LIMIT = 40;

  DiskReport withKek() {
    DiskReport exposed = withoutKek();
    List<SpanContent> log =
        spans().stream()
            .map(span ->
                new SpanContent(span.entries(), span.entries(), 0, span.entries(), tables(2)))
            .toList();
    return new DiskReport(
        exposed.directory(),
        exposed.exposed(),
        Optional.of(
            new DiskReport.Decrypted(name("kek"), Optional.of(state()), Optional.of(tree()), log)),
        exposed.unexamined(),
        exposed.problems());
  }

  DiskReport withoutKek() {
    return new DiskReport(
        name("/var/lib/cards"),
        new DiskReport.Exposed(
            Optional.of(new DiskReport.Member(name("n0-5f2a9c41"), name("39ccfaa39e92599c"))),
            files(),
            Optional.of(log()),
            lanes(),
            bounded(
                1,
                _ -> new DiskReport.Snapshot(name("snapshot"), 0, rows, STORAGE_KEY, name("kek"))),
            Optional.of(store())),
        Optional.empty(),
        new Unexamined(
            bounded(1, _ -> name("n0-00000000")), bounded(1, _ -> name("log_inprogress_10")), rows),
        bounded(1, _ -> new ScanProblem("FILE_UNREADABLE", name("log_7-9") + " is unreadable.")));
  }

  private Bounded<DiskFile> files() {
    List<DiskFile> files = new ArrayList<>();
    for (int key = 0; key < raftKeys; key++) {
      files.add(
          new DiskFile(
              name("n0-5f2a9c41/log/current/log_" + key),
              DiskFile.Kind.LOG_SEGMENT,
              200 * rows,
              List.of(FIRST_RAFT_KEY + key)));
    }
    files.add(
        new DiskFile(
            name("n0-5f2a9c41/store/1.sst"),
            DiskFile.Kind.STORE,
            140 * rows,
            List.of(STORAGE_KEY)));
    return new Bounded<>(files, rows / 100_000);
  }

  private LogOutline log() {
    return new LogOutline(
        rows + 1,
        bounded(members, member -> name("n" + member + "-5f2a9c41")),
        Stream.concat(spans().stream(), Stream.of(rotation())).toList(),
        bounded(
            1, _ -> new LogOutline.Event(rows, LogOutline.Kind.ROTATE, name("add raft key 4"))));
  }

  private LogOutline.Span rotation() {
    return new LogOutline.Span(
        rows,
        rows,
        1,
        1,
        1,
        200,
        List.of(raftKeyAt(rows - 1)),
        Map.of(LogOutline.Kind.ROTATE, 1L),
        List.of());
  }

  private List<LogOutline.Span> spans() {
    return divide(
        rows,
        LogOutline.MAX_SPANS - 1,
        (first, count) -> {
          long key = raftKeyAt(first);
          List<LogOutline.Writes> writers =
              divide(
                  count,
                  Math.min(members, LogOutline.Span.MAX_WRITERS),
                  (offset, commits) -> {
                    int member = (int) ((first + offset) % members);
                    return new LogOutline.Writes(
                        key,
                        slot(member),
                        node(member),
                        EPOCHS - 1,
                        first + 1,
                        first + commits,
                        commits,
                        150 * commits);
                  });
          return new LogOutline.Span(
              first,
              first + count - 1,
              1,
              1,
              count,
              200 * count,
              List.of(key),
              Map.of(LogOutline.Kind.ENCRYPTED, count),
              writers);
        });
  }

  private List<NonceLane> lanes() {
    NonceLane.Use use = new NonceLane.Use(rows, 1, rows, 0, rows - 1);
    List<NonceLane.Epoch> epochs =
        IntStream.range(0, EPOCHS)
            .mapToObj(epoch -> new NonceLane.Epoch(epoch, Optional.of(rows), Optional.of(use)))
            .toList();
    return IntStream.range(0, Math.min(raftKeys * members, NonceLane.MAX_EPOCHS / EPOCHS))
        .mapToObj(lane ->
            new NonceLane(
                FIRST_RAFT_KEY + lane / members,
                slot(lane % members),
                node(lane % members),
                epochs))
        .toList();
  }

  private StoreOutline store() {
    long pages = tree().levels().stream().mapToLong(TreeShape.Level::pages).sum();
    List<StoreOutline.SizeClass> sizes =
        IntStream.rangeClosed(1, 8)
            .mapToObj(blocks ->
                new StoreOutline.SizeClass(
                    512 * blocks + 16, 512 * blocks + 16, pages >> (9 - blocks)))
            .toList();
    return new StoreOutline(
        name("rocksdb"),
        name("n0-5f2a9c41/store"),
        Optional.of(STORAGE_KEY),
        pages,
        pages * PAGE_BYTES,
        sizes,
        bounded(pages, page -> new StoreOutline.Page(rows + page, PAGE_BYTES)),
        0);
  }

  private TreeShape tree() {
    List<TreeShape.Level> levels = new ArrayList<>();
    levels.add(level(rows, ROWS_PER_LEAF, /* isLeaf= */ true));
    while (levels.getFirst().pages() > 1) {
      levels.addFirst(level(levels.getFirst().pages(), FANOUT, /* isLeaf= */ false));
    }
    return new TreeShape(levels, rows / 1000, rows * 8);
  }

  private TreeShape.Level level(long cells, int cellsPerPage, boolean isLeaf) {
    long pages = Math.ceilDiv(cells, cellsPerPage);
    return new TreeShape.Level(
        pages,
        divide(
            pages,
            TreeShape.Level.MAX_GROUPS,
            (first, count) -> {
              long own = Math.min(count * cellsPerPage, cells - first * cellsPerPage);
              return new TreeShape.Group(
                  first,
                  Optional.empty(),
                  count,
                  0,
                  count * PAGE_BYTES,
                  isLeaf ? 0 : own,
                  isLeaf ? own : 0,
                  0,
                  isLeaf ? tables(2) : List.of());
            }));
  }

  private StateOutline state() {
    Bounded<String> noFiles = new Bounded<>(List.of(), 0);
    return new StateOutline(
        name("n0-5f2a9c41/store"),
        /* isComplete= */ true,
        rows,
        rows,
        Optional.of(name("kek")),
        List.of(),
        bounded(
            raftKeys,
            age ->
                new StateOutline.Key(
                    FIRST_RAFT_KEY + raftKeys - 1 - age, "raft", age == 0, Instant.EPOCH, noFiles)),
        bounded(raftKeys, age -> FIRST_RAFT_KEY - 1 - age),
        bounded(
            members,
            member ->
                new StateOutline.Writer(
                    FIRST_RAFT_KEY, slot(member), name("id"), node(member), 0, EPOCHS - 1)),
        bounded(
            members,
            table ->
                new StateOutline.Table(
                    name("table" + table), rows >> (table + 1), (100 * rows) >> (table + 1))));
  }

  private List<String> tables(int count) {
    return bounded(count, table -> name("table" + table)).items();
  }

  private long raftKeyAt(long index) {
    return FIRST_RAFT_KEY + index * raftKeys / rows;
  }

  private static String slot(int member) {
    return "%04x".formatted(0xd826 + member);
  }

  private Optional<String> node(int member) {
    return Optional.of(name("n" + member));
  }

  private String name(String name) {
    return name + suffix;
  }

  private static <T> Bounded<T> bounded(long count, IntFunction<T> item) {
    int kept = (int) Math.min(count, LIST_LIMIT);
    return new Bounded<>(IntStream.range(0, kept).mapToObj(item).toList(), count - kept);
  }

  /// Divides a range as the report does, and passes the start and the length of each part.
  private static <T> List<T> divide(long total, int maxParts, BiFunction<Long, Long, T> part) {
    long length = Math.ceilDiv(total, maxParts);
    return LongStream.iterate(0, first -> first < total, first -> first + length)
        .mapToObj(first -> part.apply(first, Math.min(length, total - first)))
        .toList();
  }
}
