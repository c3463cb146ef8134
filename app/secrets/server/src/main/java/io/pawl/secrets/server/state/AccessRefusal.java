// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.AccessError;

/** The refusals of changes to tokens, policies and mounts. */
public enum AccessRefusal implements RefusalCode {
  TOKEN_INVALID(
      code(60),
      AccessError.TOKEN_UNKNOWN,
      "The token has expired, or has been revoked or used up."),
  TOKEN_EXISTS(code(61), CoreError.INPUT_MALFORMED, "A token with this secret already exists."),
  TOKEN_NOT_RENEWABLE(
      code(62), AccessError.TOKEN_NOT_RENEWABLE, "The token was created as not renewable."),
  TOKEN_TOO_DEEP(
      code(63).withNumbers("limit"),
      CoreError.INPUT_MALFORMED,
      "A chain of child tokens must not be longer than {limit}. Create an orphan instead."),
  TOKENS_FULL(
      code(64).withNumbers("limit"),
      AccessError.TOKENS_FULL,
      "The principal's tokens would exceed {limit} bytes."),
  PEOPLE_FULL(
      code(65).withNumbers("limit"),
      AccessError.PEOPLE_FULL,
      "The records of the login method's people would exceed {limit} bytes."),
  POLICIES_FULL(
      code(70).withNumbers("limit"),
      AccessError.POLICIES_FULL,
      "The policies would exceed {limit} bytes."),
  MOUNT_PATH_IN_USE(
      code(80).withNames("path"),
      AccessError.MOUNT_CONFLICT,
      "{path} is, contains or lies within an existing mount."),
  MOUNTS_FULL(
      code(81).withNumbers("limit"),
      AccessError.MOUNTS_FULL,
      "{limit} mounts have already been added."),
  MOUNT_UNKNOWN(
      code(82).withNames("path"),
      AccessError.MOUNT_UNKNOWN,
      "The mount at {path} has been removed."),
  MOUNT_TYPE_FIXED(
      code(83).withNames("path"),
      CoreError.INPUT_MALFORMED,
      "The type of {path} cannot change, except from KV version 1 to 2.");

  private final Format format;

  AccessRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
