// SPDX-License-Identifier: Apache-2.0
/** What members and clients exchange about the log: positions, request ids and results. */
@Internal
@NullMarked
package io.pawl.domain.log;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
