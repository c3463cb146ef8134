// SPDX-License-Identifier: Apache-2.0
/** What members and clients exchange about the log: positions, request ids and results. */
@NullMarked
package io.pawl.domain.log;

import org.jspecify.annotations.NullMarked;
