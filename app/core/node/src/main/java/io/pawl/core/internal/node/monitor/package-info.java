// SPDX-License-Identifier: Apache-2.0
/// Watches this member and the others, and tells the operator what has changed.
@NullMarked
package io.pawl.core.internal.node.monitor;

import org.jspecify.annotations.NullMarked;
