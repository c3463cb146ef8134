// SPDX-License-Identifier: Apache-2.0
/**
 * Sends the HTTP requests between members, and serves those of members and operators on an
 * application's node.
 */
@NullMarked
package io.pawl.core.internal.node.peers;

import org.jspecify.annotations.NullMarked;
