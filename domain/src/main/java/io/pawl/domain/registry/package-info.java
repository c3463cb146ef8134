// SPDX-License-Identifier: Apache-2.0
/**
 * The writer registry, which grants each epoch under a key to one process.
 *
 * <p>{@link io.pawl.domain.registry.WriterRegistry} is the dispatch, {@link
 * io.pawl.domain.registry.Register} is the command that runs it, and {@link
 * io.pawl.domain.registry.WriterTable} stores the rows. Read them in that order.
 */
@Internal
@NullMarked
package io.pawl.domain.registry;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
