// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.groups.state;

import io.pawl.app.api.error.GroupError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to groups. */
public enum GroupRefusal implements RefusalCode {
  NAME_IN_USE(
      140,
      0,
      0,
      CoreError.INPUT_MALFORMED,
      "Another group has this name, or this alias for the same login method."),
  GROUPS_FULL(141, 0, 1, GroupError.GROUPS_FULL, "The groups would exceed %d bytes.");

  private final Format format;

  GroupRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
