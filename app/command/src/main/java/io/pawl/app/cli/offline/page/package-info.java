// SPDX-License-Identifier: Apache-2.0
/// Draws what `pawl inspect` has found as one HTML page. Start at [DiskPage].
@NullMarked
package io.pawl.app.cli.offline.page;

import org.jspecify.annotations.NullMarked;
