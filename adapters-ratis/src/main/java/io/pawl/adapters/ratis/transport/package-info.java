// SPDX-License-Identifier: Apache-2.0
/** Secures, limits and renews the connections between members. */
@NullMarked
package io.pawl.adapters.ratis.transport;

import org.jspecify.annotations.NullMarked;
