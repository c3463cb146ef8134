// SPDX-License-Identifier: Apache-2.0
/** Replication and membership, through restarts, partitions and wrong clocks. */
@NullMarked
package io.pawl.secrets.plugin.serve.cluster;

import org.jspecify.annotations.NullMarked;
