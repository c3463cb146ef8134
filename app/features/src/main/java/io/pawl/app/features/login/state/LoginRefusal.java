// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.state;

import io.pawl.app.api.error.LoginError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to roles and login configurations. */
public enum LoginRefusal implements RefusalCode {
  ROLES_FULL(
      100,
      0,
      1,
      LoginError.ROLES_FULL,
      "The roles and login configurations would exceed %d bytes."),
  ROLE_ID_IN_USE(
      101, 0, 0, CoreError.INPUT_MALFORMED, "Another role of this mount has this role ID.");

  private final Format format;

  LoginRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
