// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DatabaseId;
import java.util.Optional;

/// Which database a node may open or join. A node never creates a database in an empty directory,
/// because the cause may be a mistyped path or a missing volume. A directory with data may belong
/// to another database, which only the configured ID can reveal.
///
/// @param id the configured ID. Without one, the node opens or joins any database
public record ExpectedDatabase(Optional<DatabaseId> id) {

  public boolean accepts(ClusterId cluster) {
    return id.isEmpty() || id.get().equals(cluster.database());
  }

  /// Returns why a node must not use a directory.
  ///
  /// @param directory names it in the error
  /// @param stored the directory's member
  /// @param mayJoin whether the node may start without a member, and wait for its peers
  public Optional<Fault> refusalToOpen(
      String directory, Optional<MemberIdentity> stored, boolean mayJoin) {
    if (stored.isEmpty()) {
      return mayJoin
          ? Optional.empty()
          : Optional.of(ClusterError.NOT_INITIALIZED.fault("%s holds no database.", directory));
    }
    ClusterId cluster = stored.get().clusterId();
    return accepts(cluster)
        ? Optional.empty()
        : Optional.of(
            ClusterError.DATABASE_MISMATCH.fault(
                "%s holds database %s, but this node is configured with database %s.",
                directory, cluster.database(), id.orElseThrow()));
  }
}
