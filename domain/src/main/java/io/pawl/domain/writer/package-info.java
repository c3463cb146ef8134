// SPDX-License-Identifier: Apache-2.0

/**
 * The writer registry, which grants each epoch under a key to one process. Start at {@link
 * io.pawl.domain.writer.WriterRegistry}.
 */
@NullMarked
package io.pawl.domain.writer;

import org.jspecify.annotations.NullMarked;
