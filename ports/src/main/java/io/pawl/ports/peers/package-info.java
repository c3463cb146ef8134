// SPDX-License-Identifier: Apache-2.0
/** What members ask each other directly, and what they report. */
@NullMarked
package io.pawl.ports.peers;

import org.jspecify.annotations.NullMarked;
