// SPDX-License-Identifier: Apache-2.0
/// The replicated half of an application's transactions: its rows, and the rule that decides
/// whether a transaction commits. Start at [io.pawl.domain.commit.Commit]. It travels through the
/// log as a [io.pawl.domain.commit.SealedCommand].
@Internal
@NullMarked
package io.pawl.domain.commit;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
