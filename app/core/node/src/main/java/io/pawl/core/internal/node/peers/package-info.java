// SPDX-License-Identifier: Apache-2.0
/// Sends the HTTP requests between members, and serves those of members and operators.
@NullMarked
package io.pawl.core.internal.node.peers;

import org.jspecify.annotations.NullMarked;
