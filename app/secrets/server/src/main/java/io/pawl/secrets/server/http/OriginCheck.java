// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import com.google.common.base.Ascii;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps web pages from using a node through the browser of someone who can reach it. A browser adds
 * the user's network position and client certificate to any page's requests.
 *
 * @param localName the advertised host of a node on loopback without TLS, which must defend itself
 *     against DNS rebinding; otherwise empty
 */
public record OriginCheck(Optional<String> localName) {
  private static final Pattern CONSOLE_PAGES =
      Pattern.compile("/|/ui/?|/ui/vault/auth/.+/oidc/callback");

  /** Why the request must be refused, if it must. */
  Optional<String> violation(Call call) {
    List<String> hosts = call.headers("Host");
    if (localName.isPresent() && !hosts.stream().allMatch(this::isTrustedHost)) {
      return Optional.of("The Host header does not name this node.");
    }
    if (isLinkToConsole(call)) {
      return Optional.empty();
    }
    // Check Sec-Fetch-Site too, because a browser sends no Origin for links and embedded resources.
    if (call.header("Sec-Fetch-Site").filter(site -> site.endsWith("-site")).isPresent()) {
      return Optional.of("The browser reports that another site made the request.");
    }
    // Any page can ask for a prefetch, which the browser reports as if the user had typed the URL.
    if (call.header("Sec-Purpose").isPresent()) {
      return Optional.of("The browser reports that the request is a prefetch.");
    }
    for (String origin : call.headers("Origin")) {
      if (hosts.size() != 1 || !origin.endsWith("://" + hosts.get(0))) {
        return Optional.of("The Origin header names another site.");
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the request opens the console, which other sites may link or redirect to. Opening it
   * changes nothing and reads no secret, and it finishes only a login that the same tab started.
   */
  private static boolean isLinkToConsole(Call call) {
    return call.method().equals("GET")
        && CONSOLE_PAGES.matcher(call.path()).matches()
        && call.header("Sec-Fetch-Dest").equals(Optional.of("document"));
  }

  /** Whether the host cannot be rebound, and does not conceal the site that made the request. */
  private boolean isTrustedHost(String header) {
    try {
      String host = HostAndPort.fromString(header).getHost();
      return (InetAddresses.isInetAddress(host) && !isLoopbackAlias(host))
          || Ascii.equalsIgnoreCase(host, "localhost")
          || Ascii.equalsIgnoreCase(host, localName.orElseThrow());
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Whether an address reaches loopback, but browsers send it no {@code Sec-Fetch-Site}. */
  private static boolean isLoopbackAlias(String address) {
    return InetAddresses.forString(address).isAnyLocalAddress()
        || InetAddresses.isMappedIPv4Address(address);
  }
}
