// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DETAILS;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.P;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;
import static io.pawl.app.cli.offline.page.Tag.SUMMARY;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.NonceLane;
import io.pawl.app.cli.offline.report.StateOutline;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Draws three figures: the parts of a nonce, the nonces in the log as a lane for each slot, and,
/// with the KEK, the registry that granted their epochs.
final class NonceSpace {
  private static final int UNFOLDED_EPOCHS = 4;
  private static final int UNFOLDED_KEYS = 3;

  private NonceSpace() {}

  static Element draw(DiskReport report) {
    Element space = DIV.with(anatomy(), lanes(report.exposed().nonces()));
    report
        .decrypted()
        .flatMap(DiskReport.Decrypted::state)
        .filter(state -> !state.registry().isEmpty())
        .ifPresent(state -> space.add(registry(state)));
    return space;
  }

  private static Element anatomy() {
    return FIGURE.with(
        FIGCAPTION.with(
            "AES-GCM is broken if a nonce is used twice under one key. A nonce has three parts, and"
                + " any two commits under a key must differ in at least one of them."),
        DIV.styled("anatomy")
            .add(
                part(
                    "slot",
                    "Two nodes differ here.",
                    "The replicated writer registry gives each slot to only one node."))
            .add(
                part(
                    "epoch",
                    "Two runs of a node differ here.",
                    "Before it encrypts, a process registers a higher epoch. The registry"
                        + " grants each only once, even to a restored or cloned disk."))
            .add(
                part(
                    "counter",
                    "Two commits of a run differ here.",
                    "The process counts upward in its memory.")),
        P.with(
            "A process also takes a new epoch whenever the raft key changes. Pages and snapshots need"
                + " no such nonce: their cipher, AES-SIV, derives one from their content."));
  }

  private static Element part(String name, String difference, String reason) {
    return DIV.with(
        DIV.styled("part").add(name), P.with(STRONG.with(difference)).add(" " + reason));
  }

  private static Element lanes(List<NonceLane> lanes) {
    if (lanes.isEmpty()) {
      return Labels.absent("The log has no commit and no registration, so it shows no nonce.");
    }
    Map<Long, List<NonceLane>> lanesByKey =
        lanes.stream().collect(groupingBy(NonceLane::key, TreeMap::new, toList()));
    List<Element> bands =
        lanesByKey.values().stream()
            .sorted(comparingLong(NonceSpace::latestIndexIn))
            .map(NonceSpace::band)
            .toList();
    Element figure =
        FIGURE.with(
            FIGCAPTION.with(
                "The nonces in this log, with a lane for each slot and a box for each epoch, even an unused one. The"
                    + " epochs start again under a new key, because the same nonce under another key"
                    + " is harmless. This page does not look for a repeated nonce. For that, run"
                    + " pawl check-nonces."));
    int fold = Math.max(0, bands.size() - UNFOLDED_KEYS);
    if (fold > 0) {
      figure.add(
          DETAILS
              .with(SUMMARY.with("Show " + Words.count(fold, "earlier key")))
              .addAll(bands.subList(0, fold)));
    }
    return figure.addAll(bands.subList(fold, bands.size()));
  }

  /// The last log entry that involves a key's lanes. It orders the keys by time, which their random
  /// IDs do not.
  private static long latestIndexIn(List<NonceLane> lanes) {
    return lanes.stream()
        .flatMap(lane -> lane.epochs().stream())
        .flatMap(
            epoch -> epoch.used().map(NonceLane.Use::lastIndex).or(epoch::registeredAt).stream())
        .max(Long::compare)
        .orElse(0L);
  }

  private static Element band(List<NonceLane> lanesOfKey) {
    return DIV.styled("band")
        .add(
            DIV.styled("band-title").add("Under ").add(Labels.raftKey(lanesOfKey.getFirst().key())))
        .addAll(lanesOfKey.stream().map(NonceSpace::lane).toList());
  }

  private static Element lane(NonceLane lane) {
    Element owner =
        DIV.with(
            DIV.with(STRONG.with(lane.name().orElse("Unknown node"))),
            DIV.with("slot ").add(CODE.with(lane.slot())));
    List<Element> epochs = lane.epochs().stream().map(epoch -> epoch(lane.slot(), epoch)).toList();
    int fold = Math.max(0, epochs.size() - UNFOLDED_EPOCHS);
    Element track = DIV.with();
    if (fold > 0) {
      track.add(
          DETAILS.with(
              SUMMARY.with("Show " + Words.count(fold, "earlier epoch")),
              DIV.styled("epochs").addAll(epochs.subList(0, fold))));
    }
    track.add(DIV.styled("epochs").addAll(epochs.subList(fold, epochs.size())));
    return DIV.styled("lane").add(owner).add(track);
  }

  private static Element epoch(String slot, NonceLane.Epoch epoch) {
    Element title = DIV.with(STRONG.with("epoch " + epoch.epoch()));
    epoch
        .registeredAt()
        .ifPresent(index -> title.add(", requested in entry " + Words.number(index)));
    if (epoch.used().isEmpty()) {
      return DIV.styled("tile").add(title).add(DIV.with("no commit in this log"));
    }
    NonceLane.Use use = epoch.used().get();
    return DIV.styled("tile commit")
        .add(title)
        .add(Labels.nonces(slot, epoch.epoch(), use.lowestCounter(), use.highestCounter()))
        .add(
            DIV.with(
                Words.count(use.count(), "commit")
                    + " in "
                    + Words.range("entry", use.firstIndex(), use.lastIndex())));
  }

  private static Element registry(StateOutline state) {
    return FIGURE
        .styled("needs-kek")
        .add(
            FIGCAPTION
                .with(
                    Labels.needsKek(
                        "The writer registry, as of entry "
                            + Words.number(state.appliedIndex())
                            + "."))
                .add(
                    " Every member has a copy, which remembers the epochs after the log has"
                        + " been deleted. No nonce repeats as long as a majority of the members"
                        + " keeps its history."))
        .add(
            new FoldingTable("registry", "Key", "Slot", "Owner", "Granted")
                .draw(state.registry(), row -> registryRow(row, state)));
  }

  private static List<Element> registryRow(StateOutline.Writer row, StateOutline state) {
    boolean isRetired = state.retiredKeys().items().contains(row.key());
    return List.of(
        SPAN.with(Labels.raftKey(row.key())).add(isRetired ? " retired" : ""),
        CODE.with(row.slot()),
        STRONG.with(row.name().orElse("node ID " + row.nodeId())),
        SPAN.with(Words.range("epoch", row.firstEpoch(), row.lastEpoch())));
  }
}
