// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.LoginError;

/** The refusals of changes to secret IDs. */
public enum AppRoleRefusal implements RefusalCode {
  ROLE_UNKNOWN(code(102), LoginError.ROLE_UNKNOWN, "The role does not exist."),
  // Contains Vault's phrase, and does not reveal which half of the credential is wrong.
  SECRET_ID_INVALID(code(110), LoginError.LOGIN_FAILED, "Login failed: invalid role or secret ID."),
  SECRET_ID_EXISTS(code(111), CoreError.INPUT_MALFORMED, "The role already has this secret ID."),
  SECRET_IDS_FULL(
      code(112).withNumbers("limit"),
      LoginError.SECRET_IDS_FULL,
      "The role's secret IDs would exceed {limit} bytes.");

  private final Format format;

  AppRoleRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
