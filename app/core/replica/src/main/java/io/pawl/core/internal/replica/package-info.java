// SPDX-License-Identifier: Apache-2.0
/// Runs the state machine on a store and a log, and manages its keys. Start at
/// [io.pawl.core.internal.replica.Replica].
@NullMarked
package io.pawl.core.internal.replica;

import org.jspecify.annotations.NullMarked;
