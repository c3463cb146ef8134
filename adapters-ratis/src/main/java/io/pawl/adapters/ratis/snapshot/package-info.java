// SPDX-License-Identifier: Apache-2.0
/** Takes, stores, sends and receives the snapshots that replace purged entries. */
@NullMarked
package io.pawl.adapters.ratis.snapshot;

import org.jspecify.annotations.NullMarked;
