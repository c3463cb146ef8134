// SPDX-License-Identifier: Apache-2.0
/// Recovers a cluster that has lost its quorum, once a survey has shown that this is safe.
@NullMarked
package io.pawl.core.internal.node.recovery;

import org.jspecify.annotations.NullMarked;
