// SPDX-License-Identifier: Apache-2.0
/** The encrypted file format of snapshots and backups. */
@NullMarked
package io.pawl.core.internal.replica.snapshot;

import org.jspecify.annotations.NullMarked;
