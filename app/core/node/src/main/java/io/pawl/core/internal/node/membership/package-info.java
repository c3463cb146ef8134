// SPDX-License-Identifier: Apache-2.0
/// Finds the cluster, joins it, and keeps checking that this node still belongs to it.
@NullMarked
package io.pawl.core.internal.node.membership;

import org.jspecify.annotations.NullMarked;
