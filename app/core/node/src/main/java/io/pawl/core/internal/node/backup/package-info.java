// SPDX-License-Identifier: Apache-2.0
/// Scheduled backups.
@NullMarked
package io.pawl.core.internal.node.backup;

import org.jspecify.annotations.NullMarked;
