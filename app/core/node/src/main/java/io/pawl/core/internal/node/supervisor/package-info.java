// SPDX-License-Identifier: Apache-2.0
/// Runs the node's lifecycle, and performs its effects on the real files and the real member.
@NullMarked
package io.pawl.core.internal.node.supervisor;

import org.jspecify.annotations.NullMarked;
