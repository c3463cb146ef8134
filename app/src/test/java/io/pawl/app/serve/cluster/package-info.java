// SPDX-License-Identifier: Apache-2.0
/** Replication and membership, through restarts, partitions and wrong clocks. */
@NullMarked
package io.pawl.app.serve.cluster;

import org.jspecify.annotations.NullMarked;
