// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import io.pawl.domain.machine.Command;

/// A command that contains an application's table names, keys or values. It leaves its member only
/// inside a [SealedCommand].
public sealed interface Confidential extends Command permits Commit, Claim {}
