// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.KekOrderCheck;
import io.pawl.core.internal.node.monitor.Readiness;

/// The objects that [MemberStartup] creates before it starts the log, because the replica, the log
/// or the [Housekeeping] call them. None of them does anything until it is called.
record Collaborators(
    KekOrderCheck kekOrder,
    MemberDisk disk,
    DataDirectoryEraser eraser,
    Admission admission,
    Readiness readiness,
    StatusReporter reporter) {}
