// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;

/// A token that the methods which expose raw key material take as an argument. Anyone can obtain
/// it. It only marks the caller as code that must not print, retain or send that material. To
/// review all such code, search for [#granted].
@Api(Audience.ADAPTERS)
public final class SecretAccess {
  private static final SecretAccess GRANTED = new SecretAccess();

  private SecretAccess() {}

  public static SecretAccess granted() {
    return GRANTED;
  }
}
