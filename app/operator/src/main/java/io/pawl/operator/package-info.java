// SPDX-License-Identifier: Apache-2.0
/// The HTTP client with which an operator manages a cluster's members, keys and backups. Start at
/// [io.pawl.operator.OperatorClient].
@NullMarked
package io.pawl.operator;

import org.jspecify.annotations.NullMarked;
