// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.api.MemberStatus.Origin;
import io.pawl.domain.key.ClusterId;
import java.util.Optional;

/**
 * The member that is stored in a data directory.
 *
 * @param bootstrapper whether it bootstraps the cluster as its only member
 * @param accepted whether the cluster has accepted it as a member
 * @param listen the Raft address that the other members know it by
 * @param fingerprint a fingerprint that distinguishes the directory from its copies
 * @param origin present if its cluster was recovered from another one without losing a write
 * @param predecessor the suspended member that it replaces, until it has been accepted
 */
record MemberIdentity(
    String id,
    String cluster,
    boolean bootstrapper,
    boolean accepted,
    String listen,
    String fingerprint,
    Optional<Origin> origin,
    Optional<MemberIdentity> predecessor) {

  /** Validates the id, which names a directory, to prevent path traversal. */
  MemberIdentity {
    checkArgument(isValidId(id), "Invalid member id '%s'.", id);
    cluster = ClusterId.parse(cluster).toString(); // Peers compare the text, including its case.
  }

  static boolean isValidId(String id) {
    return id.matches("[^/]+-\\p{XDigit}{8}");
  }

  ClusterId clusterId() {
    return ClusterId.parse(cluster);
  }

  /** Returns the member whose data counts in a recovery. A successor may have none yet. */
  MemberIdentity original() {
    return predecessor.orElse(this);
  }

  MemberIdentity withOrigin(Optional<Origin> newOrigin) {
    return new MemberIdentity(
        id, cluster, bootstrapper, accepted, listen, fingerprint, newOrigin, predecessor);
  }

  MemberIdentity succeeding(Optional<MemberIdentity> previous) {
    return new MemberIdentity(
        id, cluster, bootstrapper, accepted, listen, fingerprint, origin, previous);
  }

  MemberIdentity acceptedAt(String address) {
    return new MemberIdentity(
        id, cluster, false, true, address, fingerprint, origin, Optional.empty());
  }
}
