// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.LoginError;

/** The refusals of changes to roles and login configurations. */
public enum LoginRefusal implements RefusalCode {
  ROLES_FULL(
      code(100).withNumbers("limit"),
      LoginError.ROLES_FULL,
      "The roles and login configurations would exceed {limit} bytes."),
  ROLE_ID_IN_USE(
      code(101), CoreError.INPUT_MALFORMED, "Another role of this mount has this role ID.");

  private final Format format;

  LoginRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
