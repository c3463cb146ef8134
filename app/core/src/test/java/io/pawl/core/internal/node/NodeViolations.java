// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.netty.channel.Channel;

/** A part of the node that uses the application's Netty, and the one inside Ratis. */
public interface NodeViolations {
  Channel channel();

  org.apache.ratis.thirdparty.io.netty.channel.Channel relocatedChannel();
}
