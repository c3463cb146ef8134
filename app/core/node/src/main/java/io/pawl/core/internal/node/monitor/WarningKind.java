// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import com.google.common.base.Ascii;
import com.google.errorprone.annotations.FormatMethod;
import io.pawl.ports.peers.MemberStatus;

/// The conditions that a node warns of. Its status and its metrics name them in lower case.
public enum WarningKind {
  BACKUP_FAILING,
  BACKUP_OVERDUE,
  CERTIFICATE_EXPIRING,
  CERTIFICATE_INVALID,
  MEMBER_UNREACHABLE,
  FOREIGN_PEER,
  DATABASE_ID_OUTDATED,
  UPGRADE_UNFINISHED,
  KEK_REPLACEMENT_UNFINISHED,
  KEY_RING_FILLING_UP,
  DISK_SPACE_LOW,
  TOO_FEW_MEMBERS,
  WATCH_FAILED;

  public static WarningKind of(MemberStatus.Warning warning) {
    return valueOf(Ascii.toUpperCase(warning.kind()));
  }

  public String label() {
    return Ascii.toLowerCase(name());
  }

  public boolean isKindOf(MemberStatus.Warning warning) {
    return warning.kind().equals(label());
  }

  @FormatMethod
  MemberStatus.Warning warning(String format, Object... arguments) {
    return new MemberStatus.Warning(label(), format.formatted(arguments).strip());
  }
}
