// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.key.ClusterId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A member's own view of itself.
 *
 * @param leader the node name of the leader, if it knows one
 * @param kekIds the KEKs that it can unwrap keys with, starting with the one for new keys
 * @param obstacle why it cannot take full part in the cluster
 * @param certificateExpiry empty without TLS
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
    Optional<String> obstacle,
    Optional<Instant> certificateExpiry) {}
