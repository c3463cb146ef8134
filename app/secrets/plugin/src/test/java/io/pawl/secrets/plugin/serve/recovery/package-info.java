// SPDX-License-Identifier: Apache-2.0
/** Restoring backups, and recovering a cluster that has lost its quorum. */
@NullMarked
package io.pawl.secrets.plugin.serve.recovery;

import org.jspecify.annotations.NullMarked;
