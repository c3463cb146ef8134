// SPDX-License-Identifier: Apache-2.0
/// Decides what a node does next, without performing any I/O. Start with
/// [io.pawl.core.internal.node.lifecycle.Lifecycle].
@NullMarked
package io.pawl.core.internal.node.lifecycle;

import org.jspecify.annotations.NullMarked;
