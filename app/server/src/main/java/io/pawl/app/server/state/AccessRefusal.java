// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state;

import io.pawl.app.api.error.AccessError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to tokens, policies and mounts. */
public enum AccessRefusal implements RefusalCode {
  TOKEN_INVALID(
      60,
      0,
      0,
      AccessError.TOKEN_UNKNOWN,
      "The token has expired, or has been revoked or used up."),
  TOKEN_EXISTS(61, 0, 0, CoreError.INPUT_MALFORMED, "A token with this secret already exists."),
  TOKEN_NOT_RENEWABLE(
      62, 0, 0, AccessError.TOKEN_NOT_RENEWABLE, "The token was created as not renewable."),
  TOKEN_TOO_DEEP(
      63,
      0,
      1,
      CoreError.INPUT_MALFORMED,
      "A chain of child tokens must not be longer than %d. Create an orphan instead."),
  TOKENS_FULL(64, 0, 1, AccessError.TOKENS_FULL, "The principal's tokens would exceed %d bytes."),
  POLICIES_FULL(70, 0, 1, AccessError.POLICIES_FULL, "The policies would exceed %d bytes."),
  MOUNT_PATH_IN_USE(
      80, 1, 0, AccessError.MOUNT_CONFLICT, "%s is, contains or lies within an existing mount."),
  MOUNTS_FULL(81, 0, 1, AccessError.MOUNTS_FULL, "%d mounts have already been added."),
  MOUNT_UNKNOWN(82, 1, 0, AccessError.MOUNT_UNKNOWN, "The mount at %s has been removed."),
  MOUNT_TYPE_FIXED(
      83,
      1,
      0,
      CoreError.INPUT_MALFORMED,
      "The type of %s cannot change, except from KV version 1 to 2.");

  private final Format format;

  AccessRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
