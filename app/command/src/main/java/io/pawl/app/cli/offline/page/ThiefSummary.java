// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.H3;
import static io.pawl.app.cli.offline.page.Tag.LI;
import static io.pawl.app.cli.offline.page.Tag.STRONG;
import static io.pawl.app.cli.offline.page.Tag.UL;

import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.StoreOutline;
import java.util.List;

/// Draws two lists: what the disk reveals to a thief, and what only the key encryption key (KEK)
/// reveals.
final class ThiefSummary {
  private ThiefSummary() {}

  static Element draw(DiskReport.Exposed disk) {
    Element revealed = UL.with();
    disk.log().ifPresent(log -> revealed.addAll(factsOf(log)));
    disk.store().ifPresent(store -> revealed.add(factOf(store)));
    revealed.add(
        fact("The files,", "with their sizes, and the IDs of the keys that protect them."));

    Element hidden =
        UL.with(
            fact("The names of the tables.", ""),
            fact("The keys and values of the rows,", "and which rows a commit read or wrote."),
            fact("The shape of the tree,", "and its exact number of rows."),
            fact(
                "The data keys.",
                "They are on the disk, but only wrapped, which means encrypted with the KEK."));

    return DIV.styled("columns")
        .add(DIV.with(H3.with("The disk alone reveals"), revealed))
        .add(DIV.with(H3.with(Labels.needsKek("Only the KEK reveals")), hidden));
  }

  private static List<Element> factsOf(LogOutline log) {
    long commits =
        log.spans().stream()
            .mapToLong(span -> span.commands().getOrDefault(LogOutline.Kind.ENCRYPTED, 0L))
            .sum();
    return List.of(
        fact("The members:", "").add(Labels.names(log.members())).add("."),
        fact(
            "The writer and the exact length of each commit.",
            "The log has %s in %s. A length can give away a short value."
                .formatted(Words.count(commits, "commit"), Words.count(log.entries(), "entry"))),
        fact("Every other command in the log,", "such as a registration or a change of keys."),
        fact(
            "Details that this page leaves out:",
            "the members' addresses, the term and the vote, the request IDs, and when each key in"
                + " the log was created. RocksDB's file LOG adds a host name, paths and times."));
  }

  private static Element factOf(StoreOutline store) {
    return fact(
        "The number, sizes and order of the pages,",
        "and so which ones change together. The store has %s, with %s."
            .formatted(Words.count(store.pages(), "page"), Words.size(store.bytes())));
  }

  private static Element fact(String subject, String detail) {
    return LI.with(STRONG.with(subject)).add(" " + detail);
  }
}
