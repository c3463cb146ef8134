// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.net.InetAddresses;

/// The hosts that are on this machine, and may therefore be reached without TLS.
public final class LoopbackHosts {
  private LoopbackHosts() {}

  /// Returns whether the host of a URL is `localhost` or a loopback address. A name is not
  /// resolved, because a later lookup could return another address.
  public static boolean contains(String host) {
    return host.equals("localhost")
        || (InetAddresses.isUriInetAddress(host)
            && InetAddresses.forUriString(host).isLoopbackAddress());
  }
}
