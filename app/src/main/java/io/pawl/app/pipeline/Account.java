// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.access.Principal;

/**
 * Who is charged for the resources that a request uses. All tokens and certificates of a principal
 * share one account, so that obtaining more credentials does not increase its share.
 *
 * @param address tells anonymous callers apart, and is empty for all others
 */
public record Account(Principal principal, String address) {

  public static Account of(Principal principal) {
    return new Account(principal, "");
  }

  public static Account anonymous(String address) {
    return new Account(Principal.ANONYMOUS, address);
  }

  public boolean isAnonymous() {
    return principal.kind() == Principal.Kind.ANONYMOUS;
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
