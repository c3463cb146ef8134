// SPDX-License-Identifier: Apache-2.0
/** Scheduled backups (ADR 0082). */
@NullMarked
package io.pawl.core.internal.node.backup;

import org.jspecify.annotations.NullMarked;
