// SPDX-License-Identifier: Apache-2.0
/// What a node reports about itself to its peers and its operators.
@NullMarked
package io.pawl.core.internal.node.status;

import org.jspecify.annotations.NullMarked;
