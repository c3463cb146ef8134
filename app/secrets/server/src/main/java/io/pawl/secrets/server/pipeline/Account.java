// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import com.google.common.base.Splitter;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Who is charged for the resources that a request uses. All tokens and certificates of a principal
 * share one account, so that obtaining more credentials does not increase its share.
 *
 * @param address tells anonymous callers apart, and is empty for all others
 */
public record Account(Principal principal, String address) implements Comparable<Account> {
  private static final Comparator<Account> ORDER =
      Comparator.comparing(Account::address)
          .thenComparing(account -> account.principal().name())
          .thenComparing(account -> account.principal().kind());

  public static Account of(Principal principal) {
    return new Account(principal, "");
  }

  /** An IPv6 host can choose any address in its /64 network, so those share an account. */
  public static Account anonymous(String address) {
    return new Account(Principal.ANONYMOUS, address.contains(":") ? networkOf(address) : address);
  }

  private static String networkOf(String ipv6Address) {
    List<String> halves = Splitter.on("::").splitToList(ipv6Address);
    Splitter intoGroups = Splitter.on(':').omitEmptyStrings();
    List<String> groups = new ArrayList<>(intoGroups.splitToList(halves.get(0)));
    if (halves.size() > 1) {
      List<String> last = intoGroups.splitToList(halves.get(1));
      groups.addAll(Collections.nCopies(8 - groups.size() - last.size(), "0"));
      groups.addAll(last);
    }
    return String.join(":", groups.subList(0, 4)) + "::/64";
  }

  public boolean isAnonymous() {
    return principal.kind() == Principal.Kind.ANONYMOUS;
  }

  /** Lets a {@code HashMap} search accounts whose hash codes collide in logarithmic time. */
  @Override
  public int compareTo(Account other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return switch (principal.kind()) {
      case ANONYMOUS -> "unauthenticated clients at " + address;
      case UNRESTRICTED -> "clients without a token";
      case CLIENT, OPERATOR, MEMBER -> principal.name();
    };
  }
}
