// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.approle.state;

import io.pawl.app.api.error.LoginError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to secret IDs. */
public enum AppRoleRefusal implements RefusalCode {
  ROLE_UNKNOWN(102, 0, 0, LoginError.ROLE_UNKNOWN, "The role does not exist."),
  // Contains Vault's phrase, and does not reveal which half of the credential is wrong.
  SECRET_ID_INVALID(110, 0, 0, LoginError.LOGIN_FAILED, "Login failed: invalid role or secret ID."),
  SECRET_ID_EXISTS(111, 0, 0, CoreError.INPUT_MALFORMED, "The role already has this secret ID."),
  SECRET_IDS_FULL(
      112, 0, 1, LoginError.SECRET_IDS_FULL, "The role's secret IDs would exceed %d bytes.");

  private final Format format;

  AppRoleRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
