// SPDX-License-Identifier: Apache-2.0
/** Decides when a member may vote or stand for election, and how long it waits for votes. */
@NullMarked
package io.pawl.adapters.ratis.election;

import org.jspecify.annotations.NullMarked;
