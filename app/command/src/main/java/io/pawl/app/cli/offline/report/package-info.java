// SPDX-License-Identifier: Apache-2.0
/// What `pawl inspect` finds on a disk, as immutable records. Start at [DiskReport].
@NullMarked
package io.pawl.app.cli.offline.report;

import org.jspecify.annotations.NullMarked;
