// SPDX-License-Identifier: Apache-2.0
/**
 * Helpers for adapters: crash-safe file operations, directory locks and resource cleanup. Start
 * with {@link io.pawl.ports.support.DurableFile}.
 */
@NullMarked
package io.pawl.ports.support;

import org.jspecify.annotations.NullMarked;
