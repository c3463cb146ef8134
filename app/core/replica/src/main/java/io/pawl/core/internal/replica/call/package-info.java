// SPDX-License-Identifier: Apache-2.0
/// Runs an application's calls on a replica, and retries them. Keys and values are bytes here: the
/// API above adds tables and codecs. Start at `TransactionCall`.
@NullMarked
package io.pawl.core.internal.replica.call;

import org.jspecify.annotations.NullMarked;
