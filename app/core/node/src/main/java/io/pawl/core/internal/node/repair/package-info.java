// SPDX-License-Identifier: Apache-2.0
/// Finds damage in a member's files, so that the lifecycle can repair it.
@NullMarked
package io.pawl.core.internal.node.repair;

import org.jspecify.annotations.NullMarked;
