// SPDX-License-Identifier: Apache-2.0
/** Sends the leader's entries to its followers, and tracks what they acknowledge. */
@NullMarked
package io.pawl.adapters.ratis.replication;

import org.jspecify.annotations.NullMarked;
