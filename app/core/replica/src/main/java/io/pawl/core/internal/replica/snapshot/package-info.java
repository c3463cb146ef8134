// SPDX-License-Identifier: Apache-2.0
/// The encrypted file format of snapshots and backups, and the import of the backups of Pawl 5.1.
@NullMarked
package io.pawl.core.internal.replica.snapshot;

import org.jspecify.annotations.NullMarked;
