// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.RefusalCode.Format;
import io.pawl.domain.machine.RefusalCode.Layout;
import io.pawl.secrets.api.error.AdminError;

/** The refusals of a restore's commands, and of the commands that it holds back. */
public enum RestoreRefusal implements RefusalCode {
  RESTORE_UNDER_WAY(
      code(160).withNumbers("id"), AdminError.RESTORE_IN_PROGRESS, "Restore {id} is under way."),
  RESTORE_ABANDONED(
      code(161).withNumbers("id"),
      AdminError.RESTORE_INTERRUPTED,
      "Restore {id} was abandoned by an operator, or because it made no progress."),
  RESTORE_STEP_UNEXPECTED(
      code(162).withNumbers("id"),
      CoreError.INPUT_MALFORMED,
      "Restore {id} is not ready for this step, or is past it. Check its phase."),
  RESTORE_KEY_ROTATED(
      code(163),
      AdminError.RESTORE_INTERRUPTED,
      "The storage key was rotated while the backup was being uploaded.");

  private final Format format;

  RestoreRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
