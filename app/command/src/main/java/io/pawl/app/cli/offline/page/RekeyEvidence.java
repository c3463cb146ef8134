// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.StateOutline;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Draws a table that compares each effect of a rekey with what this disk shows.
///
/// A disk does not record that a rekey took place, and an ordinary compaction or a retirement
/// leaves some of the same traces. So this figure states the facts, and draws no conclusion.
final class RekeyEvidence {
  private static final int MAX_KEYS = 6;

  private record Effect(String subject, String ofRekey, Element onThisDisk) {}

  private RekeyEvidence() {}

  static Element draw(DiskReport report) {
    DiskReport.Exposed disk = report.exposed();
    Optional<StateOutline> state = report.decrypted().flatMap(DiskReport.Decrypted::state);
    List<Effect> effects =
        List.of(
            new Effect(
                "Data keys",
                "Adds a raft key and a storage key, and retires all older keys, which destroys them.",
                keys(state, disk.files())),
            new Effect(
                "Log",
                "Deletes the old entries with their commits. Later ones are under the new raft key.",
                log(disk)),
            new Effect(
                "Snapshot",
                "Writes the live rows to a new snapshot, under the new storage key.",
                snapshot(disk)),
            new Effect(
                "Store",
                "Copies the live rows to a directory with the next number, under the new"
                    + " storage key. Deletes the old one.",
                store(disk)));
    return FIGURE.with(
        FIGCAPTION.with(
            "A removed row stays in the log and in old pages, where the KEK can still decrypt it. A"
                + " rekey erases it, by replacing every data key and every encrypted file. The live"
                + " rows and the KEK stay the same."),
        new FoldingTable("rekey", "", "A rekey", "On this disk")
            .draw(
                effects,
                effect ->
                    List.of(
                        STRONG.with(effect.subject()),
                        SPAN.with(effect.ofRekey()),
                        effect.onThisDisk())));
  }

  private static Element keys(Optional<StateOutline> state, Bounded<DiskFile> files) {
    if (state.isEmpty() || state.get().keys().isEmpty()) {
      return SPAN.with("The key ring is encrypted, and was not read.");
    }
    Element active =
        DIV.with(
            Labels.needsKek(
                "Active as of entry " + Words.number(state.get().appliedIndex()) + ":"));
    state.get().keys().items().stream()
        .filter(StateOutline.Key::isActive)
        .forEach(key -> active.add(" ").add(Labels.key(key.purpose(), key.id())));
    return DIV.with(active, retiredKeys(state.get(), files));
  }

  private static Element retiredKeys(StateOutline state, Bounded<DiskFile> files) {
    Bounded<Long> retired = state.retiredKeys();
    if (retired.isEmpty()) {
      return DIV.with(
          Labels.needsKek(
              state.isComplete()
                  ? "No key had been retired by then."
                  : "Damage may hide retired keys."));
    }
    Element list = DIV.with(Labels.needsKek("Retired:"));
    retired.items().stream()
        .limit(MAX_KEYS)
        .forEach(id -> list.add(" ").add(SPAN.styled("key retired").add("key " + id)));
    long more = Math.max(0, retired.items().size() - MAX_KEYS) + retired.omitted();
    if (more > 0) {
      list.add(" and " + Words.number(more) + " more");
    }
    long leftovers =
        files.items().stream()
            .filter(file -> !Collections.disjoint(file.keys(), retired.items()))
            .count();
    return list.add(
        DIV.with(
            leftovers == 0
                ? "None of the files above names a retired key."
                : "A retired key is still named by " + Words.count(leftovers, "file") + "."));
  }

  private static Element log(DiskReport.Exposed disk) {
    List<LogOutline.Span> spans = disk.log().map(LogOutline::spans).orElse(List.of());
    if (spans.isEmpty()) {
      return SPAN.with("There is no readable entry.");
    }
    LogOutline.Span first = spans.getFirst();
    if (first.firstIndex() == 0) {
      return SPAN.with("The log still starts at entry 0, so no rekey has erased it.");
    }
    Element start = SPAN.with("The log starts at entry " + Words.number(first.firstIndex()));
    first.keys().stream()
        .findFirst()
        .ifPresent(key -> start.add(", under ").add(Labels.raftKey(key)));
    return start.add(". The entries before it are gone.");
  }

  private static Element snapshot(DiskReport.Exposed disk) {
    if (disk.snapshots().items().isEmpty()) {
      return SPAN.with("There is no readable snapshot.");
    }
    DiskReport.Snapshot newest = disk.snapshots().items().getFirst();
    return SPAN.with(
            "The snapshot has the rows as of entry " + Words.number(newest.index()) + ", under ")
        .add(Labels.storageKey(newest.key()))
        .add(".");
  }

  private static Element store(DiskReport.Exposed disk) {
    if (disk.store().isEmpty()) {
      return SPAN.with("There is no readable store.");
    }
    Element store = SPAN.with("The store is in ").add(CODE.with(disk.store().get().path()));
    disk.store().get().key().ifPresent(key -> store.add(", under ").add(Labels.storageKey(key)));
    return store.add(".");
  }
}
