// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.key.ClusterId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status that a member reports about itself.
 *
 * @param leader the leader's node name, if known
 * @param kekIds the ids of the KEKs that the member holds, starting with the one that wraps new
 *     keys
 * @param notReadyReason why the member is not ready to participate fully; empty if it is ready
 * @param certificateExpiry empty if TLS is disabled
 */
public record MemberStatus(
    Member member,
    ClusterId cluster,
    ReplicatedLog.Status log,
    Optional<String> leader,
    long revision,
    String engine,
    String version,
    String kekKind,
    List<String> kekIds,
    Optional<String> notReadyReason,
    Optional<Instant> certificateExpiry,
    DiskSpace disk) {}
