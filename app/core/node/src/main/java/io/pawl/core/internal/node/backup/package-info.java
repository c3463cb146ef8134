// SPDX-License-Identifier: Apache-2.0
/// Writes a node's backups on a schedule, and deletes its old ones.
@NullMarked
package io.pawl.core.internal.node.backup;

import org.jspecify.annotations.NullMarked;
