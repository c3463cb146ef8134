// SPDX-License-Identifier: Apache-2.0
/// Helpers for adapters: crash-safe file operations, directory locks, decorators of stores, threads
/// and resource cleanup. Only the classes that are marked `@Api` are for the authors of other
/// adapters. Start with [io.pawl.ports.support.DurableFile].
@Internal
@NullMarked
package io.pawl.ports.support;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
