// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.netty.channel.Channel;

/** A part of the node that uses Netty outside the package that serves other members. */
public interface NodeViolations {
  Channel channel();
}
