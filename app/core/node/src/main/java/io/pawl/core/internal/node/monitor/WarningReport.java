// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import io.pawl.ports.peers.MemberStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A node's warnings, and the dates that an application exports as metrics.
///
/// @param lastBackup when the node's latest scheduled backup began
public record WarningReport(
    List<MemberStatus.Warning> warnings,
    Optional<Instant> lastBackup,
    Optional<Instant> certificateExpiry) {}
