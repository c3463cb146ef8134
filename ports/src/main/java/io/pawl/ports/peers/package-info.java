// SPDX-License-Identifier: Apache-2.0
/// What members ask each other directly, and what they report.
@Internal
@NullMarked
package io.pawl.ports.peers;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
