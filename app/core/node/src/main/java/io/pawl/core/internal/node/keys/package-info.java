// SPDX-License-Identifier: Apache-2.0
/// What only a real node does for its keys: it caches and checks the KEK's work, and erases old
/// keys from its store.
@NullMarked
package io.pawl.core.internal.node.keys;

import org.jspecify.annotations.NullMarked;
