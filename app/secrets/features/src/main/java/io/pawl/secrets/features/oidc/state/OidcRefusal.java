// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.LoginError;

/** The refusals of OIDC logins. */
public enum OidcRefusal implements RefusalCode {
  FLOW_COMPLETED(
      code(150), LoginError.LOGIN_FAILED, "This state has already been used. Sign in again."),
  FLOWS_FULL(
      code(151).withNumbers("limit"),
      LoginError.LOGIN_FAILED,
      "The record of recent OIDC logins would exceed {limit} bytes. Sign in again in a few minutes.");

  private final Format format;

  OidcRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
