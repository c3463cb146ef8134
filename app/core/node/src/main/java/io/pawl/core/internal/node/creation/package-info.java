// SPDX-License-Identifier: Apache-2.0
/// Writes the files of a new cluster's first member. `NewDatabase` creates or restores a database,
/// and `RecoveryReplay` starts from the data of a stopped member.
@NullMarked
package io.pawl.core.internal.node.creation;

import org.jspecify.annotations.NullMarked;
