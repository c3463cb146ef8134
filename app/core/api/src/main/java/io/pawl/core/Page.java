// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import java.util.List;
import java.util.Optional;

/// The first rows of a range, in the range's order.
///
/// @param rows fewer than requested only if the range has no more
/// @param next the rest of the range if this page is full, which may turn out to have no rows. It
///   can be scanned in this transaction or in a later one
public record Page<K, V>(List<Row<K, V>> rows, Optional<KeyRange<K>> next) {}
