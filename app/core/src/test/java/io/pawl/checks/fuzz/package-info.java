// SPDX-License-Identifier: Apache-2.0
/// Fuzzes the code that reads bytes from a disk or a network. Start at
/// [io.pawl.checks.fuzz.Target]. `JazzerTest` searches for new inputs, and `CorpusTest` replays the
/// known ones. The target for a package-private decoder is in that decoder's package.
@NullMarked
package io.pawl.checks.fuzz;

import org.jspecify.annotations.NullMarked;
