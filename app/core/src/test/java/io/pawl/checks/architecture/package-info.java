// SPDX-License-Identifier: Apache-2.0
/// The rules of the architecture, which ArchUnit checks in the bytecode. Start at
/// [io.pawl.checks.architecture.HexagonRules].
@NullMarked
package io.pawl.checks.architecture;

import org.jspecify.annotations.NullMarked;
