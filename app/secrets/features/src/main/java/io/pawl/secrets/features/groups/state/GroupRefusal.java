// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.GroupError;

/** The refusals of changes to groups. */
public enum GroupRefusal implements RefusalCode {
  NAME_IN_USE(
      code(140),
      CoreError.INPUT_MALFORMED,
      "Another group has this name, or this alias for the same login method."),
  GROUPS_FULL(
      code(141).withNumbers("limit"),
      GroupError.GROUPS_FULL,
      "The groups would exceed {limit} bytes.");

  private final Format format;

  GroupRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
