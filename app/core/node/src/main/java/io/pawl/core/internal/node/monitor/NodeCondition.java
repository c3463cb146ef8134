// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import io.pawl.domain.key.DatabaseId;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What a node knows about itself at one moment, whether or not a member is running. The
/// [WarningRules] derive its warnings from this.
///
/// @param certificate empty without TLS
/// @param backups empty if none are scheduled
/// @param kekIds starts with the new KEK during a replacement
/// @param newDatabase the database's current ID, if it differs from the configured one
/// @param foreignPeer what to do about a peer that runs in another cluster, if there is one
/// @param watchFailures the causes of the failed watches that the application has not closed
/// @param configuredNodes the number of configured peers, including this node
public record NodeCondition(
    Instant now,
    Optional<MemberStatus.Certificate> certificate,
    Optional<MemberStatus.Backups> backups,
    DiskSpace disk,
    List<String> kekIds,
    Optional<DatabaseId> newDatabase,
    Optional<String> foreignPeer,
    List<String> watchFailures,
    int configuredNodes) {}
