// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.state;

import io.pawl.app.api.error.LoginError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of OIDC logins. */
public enum OidcRefusal implements RefusalCode {
  FLOW_COMPLETED(
      150, 0, 0, LoginError.LOGIN_FAILED, "This state has already been used. Sign in again."),
  FLOWS_FULL(
      151,
      0,
      1,
      LoginError.LOGIN_FAILED,
      "The record of recent OIDC logins would exceed %d bytes. Sign in again in a few minutes.");

  private final Format format;

  OidcRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
