// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service;

import io.pawl.app.server.pipeline.Context;
import io.pawl.domain.row.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Builds unpaginated listings for Vault's API, which hold all their names in memory. */
public final class Listings {
  private Listings() {}

  /**
   * Collects every page, and charges the request for it.
   *
   * @param pageAfter the page that follows a name, or the first page for the empty string
   */
  public static CompletableFuture<List<String>> all(
      Context context, Function<String, Page<String>> pageAfter) {
    return context.blocking(
        () -> {
          List<String> names = new ArrayList<>();
          Optional<String> after = Optional.of("");
          while (after.isPresent()) {
            Page<String> page = pageAfter.apply(after.get());
            context.reserve(page.items().stream().mapToLong(name -> 64 + 4L * name.length()).sum());
            names.addAll(page.items());
            after = page.next(name -> name);
          }
          return names;
        });
  }
}
