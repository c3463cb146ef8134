// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;

import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.StoreOutline;
import java.util.List;

/// Draws the store as its engine and a thief see it: numbered pages of ciphertext.
final class StoredPages {
  private static final int MAX_PAGES = 15;

  private StoredPages() {}

  static Element draw(DiskReport report) {
    return report
        .exposed()
        .store()
        .map(StoredPages::draw)
        .orElseGet(() -> Labels.absent("This disk has no readable store."));
  }

  private static Element draw(StoreOutline store) {
    if (store.pages() == 0) {
      return Labels.absent(
          "The store has no readable page. A member keeps recent rows in its memory"
              + " and its log, and writes them to pages later.");
    }
    Element caption =
        FIGCAPTION
            .with("In the store. Its engine, ")
            .add(CODE.with(store.engine()))
            .add(", holds " + Words.count(store.pages(), "encrypted page"));
    store.key().ifPresent(key -> caption.add(" under ").add(Labels.storageKey(key)));
    caption.add(
        ". Pages are numbered in the order of writing, and padded to multiples of"
            + " 512 bytes, plus a tag of 16.");
    Element figure = FIGURE.with(caption, firstPages(store));
    return store.pages() > MAX_PAGES ? figure.add(histogram(store.sizes())) : figure;
  }

  private static Element firstPages(StoreOutline store) {
    List<Element> pages =
        store.firstPages().items().stream().limit(MAX_PAGES).map(StoredPages::page).toList();
    Element tiles = DIV.styled("tiles").addAll(pages);
    if (pages.size() < store.pages()) {
      tiles.add(
          DIV.styled("tile gap")
              .add("and " + Words.count(store.pages() - pages.size(), "more page")));
    }
    return tiles;
  }

  private static Element page(StoreOutline.Page page) {
    return DIV.styled("tile ciphertext")
        .add(DIV.with(STRONG.with("page " + Words.number(page.id()))))
        .add(DIV.with(Words.size(page.bytes())));
  }

  private static Element histogram(List<StoreOutline.SizeClass> sizes) {
    long most = sizes.stream().mapToLong(StoreOutline.SizeClass::pages).max().orElse(0);
    return new FoldingTable("sizes", "Size in bytes", "Pages", "")
        .draw(
            sizes,
            size ->
                List.of(
                    SPAN.with(Words.range(size.minBytes(), size.maxBytes())),
                    SPAN.with(Words.number(size.pages())),
                    Labels.bar(size.pages(), most)));
  }
}
