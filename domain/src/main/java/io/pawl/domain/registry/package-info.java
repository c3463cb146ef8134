// SPDX-License-Identifier: Apache-2.0
/// The writer registry, which grants each epoch under a key to one process.
///
/// Start at [io.pawl.domain.registry.WriterRegistry], which is the dispatch. In `app/registry`, the
/// applier calls it directly. In the library, the command [io.pawl.domain.registry.Register] calls
/// it, and [io.pawl.domain.registry.WriterTable] stores the rows.
@Internal
@NullMarked
package io.pawl.domain.registry;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
