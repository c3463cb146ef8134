// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;

/// A marker for code that reads raw key material, which it must not print, retain or send. To
/// review all such code, search for [#granted].
@Api(Audience.ADAPTERS)
public final class SecretAccess {
  private static final SecretAccess GRANTED = new SecretAccess();

  private SecretAccess() {}

  public static SecretAccess granted() {
    return GRANTED;
  }
}
