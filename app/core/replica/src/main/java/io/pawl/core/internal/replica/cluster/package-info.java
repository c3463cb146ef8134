// SPDX-License-Identifier: Apache-2.0
/// A member's dealings with the others: proposals and read barriers, and operations that involve
/// every member, such as surveys, compactions and upgrades. Start at `Consensus`.
@NullMarked
package io.pawl.core.internal.replica.cluster;

import org.jspecify.annotations.NullMarked;
