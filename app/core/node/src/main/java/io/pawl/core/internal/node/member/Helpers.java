// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.KekOrderCheck;
import io.pawl.core.internal.node.monitor.Readiness;

/// What a member's replica, log and housekeeping call. None of these runs by itself.
record Helpers(
    KekOrderCheck kekOrder,
    MemberDisk disk,
    DataDirectoryEraser eraser,
    Admission admission,
    Readiness readiness,
    StatusReporter reporter) {}
