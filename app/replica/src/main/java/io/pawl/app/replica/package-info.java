// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the state machine on a store and a log, and manages its keys. Start at {@link
 * io.pawl.app.replica.Replica}.
 */
@NullMarked
package io.pawl.app.replica;

import org.jspecify.annotations.NullMarked;
