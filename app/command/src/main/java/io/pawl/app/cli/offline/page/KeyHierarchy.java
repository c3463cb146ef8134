// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;
import static java.util.stream.Collectors.joining;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.StateOutline;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Draws the key encryption key (KEK) above the data keys that it wraps, each with the files that
/// it protects. The files name their keys, so a thief can draw most of this too.
final class KeyHierarchy {
  private final List<DiskFile> files;
  private final Optional<StateOutline> state;

  private record DataKey(String purpose, long id) {}

  private KeyHierarchy(DiskReport report) {
    this.files = report.exposed().files().items();
    this.state = report.decrypted().flatMap(DiskReport.Decrypted::state);
  }

  static Element draw(DiskReport report) {
    return new KeyHierarchy(report).draw();
  }

  private Element draw() {
    List<DataKey> keys = Stream.concat(keysInRing(), keysOfFiles()).distinct().toList();
    long omitted = state.map(outline -> outline.keys().omitted()).orElse(0L);
    Element kek = DIV.styled("kek").add(STRONG.with("The KEK")).add(" wraps these data keys.");
    state.flatMap(StateOutline::kek).ifPresent(id -> kek.add(" Its ID is " + id + "."));
    String statusHeading = ring().findAny().isPresent() ? "In the key ring" : "";
    Element table =
        new FoldingTable("keys", "Data key", "Protects", statusHeading)
            .draw(new Bounded<>(keys, omitted), this::row);
    return FIGURE.with(
        FIGCAPTION.with(
            "A raft key encrypts the commits in the log, and authenticates every entry. A storage"
                + " key encrypts the store and the snapshots. Only the active key of each kind"
                + " encrypts new data."),
        kek,
        DIV.styled("wrapped").add(table));
  }

  private List<Element> row(DataKey key) {
    return List.of(
        Labels.key(key.purpose(), key.id()), SPAN.with(filesProtectedBy(key)), statusOf(key));
  }

  private Stream<StateOutline.Key> ring() {
    return state.stream().flatMap(outline -> outline.keys().items().stream());
  }

  private Stream<DataKey> keysInRing() {
    return ring().map(key -> new DataKey(key.purpose(), key.id()));
  }

  private Stream<DataKey> keysOfFiles() {
    return files.stream()
        .flatMap(
            file -> file.keys().stream().map(id -> new DataKey(FileList.purposeOfKeys(file), id)));
  }

  /// Says what the decrypted state knows of a key, which is nothing without the KEK.
  private Element statusOf(DataKey key) {
    if (state.filter(outline -> outline.retiredKeys().items().contains(key.id())).isPresent()) {
      return Labels.needsKek("retired");
    }
    return ring()
        .filter(inRing -> inRing.id() == key.id())
        .findFirst()
        .map(inRing ->
            Labels.needsKek(
                "%s, created %s"
                    .formatted(
                        inRing.isActive() ? "active" : "inactive",
                        inRing.created().truncatedTo(ChronoUnit.SECONDS))))
        .orElseGet(SPAN::with);
  }

  private String filesProtectedBy(DataKey key) {
    List<DiskFile.Kind> kinds =
        files.stream().filter(file -> file.keys().contains(key.id())).map(DiskFile::kind).toList();
    if (kinds.isEmpty()) {
      return "no listed file";
    }
    return kinds.stream()
        .distinct()
        .map(kind -> Words.count(Collections.frequency(kinds, kind), FileList.nameOf(kind)))
        .collect(joining(", "));
  }
}
