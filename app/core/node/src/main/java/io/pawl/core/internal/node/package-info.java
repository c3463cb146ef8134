// SPDX-License-Identifier: Apache-2.0
/// Runs a replica as a process with real files and connections. Start at
/// [io.pawl.core.internal.node.NodeAssembly].
@NullMarked
package io.pawl.core.internal.node;

import org.jspecify.annotations.NullMarked;
