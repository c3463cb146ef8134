// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import io.pawl.domain.access.Permission.Capability;
import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import java.util.Optional;

/** Decides whether a principal has a permission. Whatever is not granted here is denied. */
public final class Policy {
  private Policy() {}

  /**
   * Whether the principal has the permission.
   *
   * @param grants the access rules for the principal's name
   */
  public static boolean permits(Principal principal, Grants grants, Permission permission) {
    return permission.equals(Permission.PUBLIC)
        || switch (principal.kind()) {
          case ANONYMOUS -> false;
          case CLIENT -> permitsClient(principal.name(), grants, permission);
          case OPERATOR ->
              grants.denied()
                  ? permitsClient(principal.name(), grants, permission)
                  : !isForMembers(permission);
          case MEMBER -> permitsMember(principal.name(), permission);
          case UNRESTRICTED -> true;
        };
  }

  /** Tells a principal what it lacks for a permission that it was denied. */
  public static String explainDenial(Principal principal, Grants grants, Permission permission) {
    String name = principal.name();
    if (principal.kind() == Principal.Kind.MEMBER) {
      return "%s presented a member certificate, which only permits cluster traffic."
          .formatted(name);
    }
    if (grants.equals(Grants.DENIED)) {
      return "All permissions of %s were revoked with `pawl deny`.".formatted(name);
    }
    if (isForMembers(permission)) {
      return "%s is not a member of the cluster.".formatted(name);
    }
    Optional<String> values = permission.values();
    if (values.isEmpty()) {
      return "%s is not an operator.".formatted(name);
    }
    String directory = values.get().substring(0, values.get().lastIndexOf('/') + 1);
    return directory.isEmpty()
        ? "%s has no %s access outside its own directories.".formatted(name, level(permission))
        : "%1$s has no %2$s access. It needs `pawl allow %1$s %2$s %3$s`."
            .formatted(name, level(permission), directory);
  }

  private static boolean permitsClient(String name, Grants grants, Permission permission) {
    if (grants.equals(Grants.DENIED)) {
      return false;
    }
    Optional<String> values = permission.values();
    if (values.isPresent()) {
      return grants.permits(name, level(permission), values.get());
    }
    Optional<NodeId> writer =
        permission.below(Permission.WRITERS).map(NodeName::new).map(NodeId::of);
    if (writer.isPresent()) {
      return permission.capability() == Capability.READ
          || (!grants.denied() && new NodeName(name).owns(writer.get()));
    }
    return permission.equals(Permission.CLUSTER_STATUS)
        || permission.equals(Permission.SELF_SERVICE);
  }

  private static boolean permitsMember(String name, Permission permission) {
    return permission.equals(Permission.CLUSTER_STATUS)
        || permission.equals(Permission.STATE_DIGEST)
        || permission.equals(Permission.LOG_COMPACTION)
        || permission.equals(Permission.join(new NodeName(name)));
  }

  private static boolean isForMembers(Permission permission) {
    return permission.equals(Permission.STATE_DIGEST)
        || permission.equals(Permission.LOG_COMPACTION)
        || permission.path().startsWith(Permission.MEMBERS);
  }

  private static Level level(Permission permission) {
    return permission.capability() == Capability.READ ? Level.READ : Level.WRITE;
  }
}
