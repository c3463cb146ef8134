// SPDX-License-Identifier: Apache-2.0
/// The HTTP client with which the command manages a cluster's members, keys and backups. Start at
/// [io.pawl.app.client.OperatorClient].
@NullMarked
package io.pawl.app.client;

import org.jspecify.annotations.NullMarked;
