// SPDX-License-Identifier: Apache-2.0
/// The parts of key management that need a real KEK or a real disk: they cache, measure and check
/// the calls to the KEK, and erase old keys from the store.
@NullMarked
package io.pawl.core.internal.node.keys;

import org.jspecify.annotations.NullMarked;
