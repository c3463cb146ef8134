// SPDX-License-Identifier: Apache-2.0
/**
 * The writer registry, which grants each epoch under a key to one process.
 *
 * <p>Start at {@link io.pawl.domain.registry.WriterRegistry}, which is the dispatch. In {@code
 * app/registry}, the applier calls it directly. In the library, the command {@link
 * io.pawl.domain.registry.Register} calls it, and {@link io.pawl.domain.registry.WriterTable}
 * stores the rows.
 */
@Internal
@NullMarked
package io.pawl.domain.registry;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
