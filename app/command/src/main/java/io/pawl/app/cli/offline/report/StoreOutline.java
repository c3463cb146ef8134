// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;
import java.util.Optional;

/// A store as its engine sees it: numbered pages of ciphertext.
///
/// @param path the directory of the current generation. A rekey writes a new one
/// @param key the storage key that the header names, or empty if the header is unreadable
/// @param pages the number of readable pages, including any that the tree no longer has
/// @param bytes the size of their ciphertexts
/// @param sizes a histogram of the pages, smallest first
/// @param firstPages the pages with the lowest IDs. IDs are in the order of writing
/// @param replacedPages how many IDs are in the unencrypted lists of replaced pages
public record StoreOutline(
    String engine,
    String path,
    Optional<Long> key,
    long pages,
    long bytes,
    List<SizeClass> sizes,
    Bounded<Page> firstPages,
    long replacedPages) {

  /// The pages whose ciphertexts have sizes within a range. Up to 4 KiB of plaintext, each padded
  /// size is a class of its own. Above that, each class ends at twice the size of the previous one.
  ///
  /// @param minBytes the smallest size that occurs
  /// @param maxBytes the largest size that occurs
  public record SizeClass(int minBytes, int maxBytes, long pages) {}

  /// A page, and the size of its ciphertext.
  public record Page(long id, int bytes) {}
}
