// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import io.pawl.secrets.features.login.state.Binding;
import java.util.List;
import java.util.Optional;

/** A role that judges a login by its claims. JWT and OIDC roles have this in common. */
public interface ClaimBinding extends Binding {
  ClaimRules rules();

  ClaimMapping mapping();

  @Override
  default boolean admitsPeople() {
    return true;
  }

  /** Where a provider may send a browser. A JWT role only stores them, as in Vault. */
  List<String> redirectUris();

  /** Explains why the role does not accept the claims, if so. It reveals no bound value. */
  default Optional<String> violation(Claims claims) {
    return rules().violation(claims).or(() -> mapping().violation(claims));
  }
}
