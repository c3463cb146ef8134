// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.pawl.domain.registry.NodeName;
import java.util.Set;

/**
 * What a principal needs for an operation. Every operation requires at least one permission. Both
 * APIs use Vault's paths, so a policy means the same for either.
 */
public sealed interface Permission {
  Permission PUBLIC = Audience.ANYONE;
  Permission AUTHENTICATED = Audience.AUTHENTICATED;
  Permission CLIENT = Audience.CLIENTS;
  Permission MEMBER = Audience.MEMBERS;
  Permission OPERATOR = Audience.OPERATORS;

  /** Any one of these capabilities on a path. */
  static Permission on(String path, Capability... anyOf) {
    return new OnPath(path, ImmutableSet.copyOf(anyOf));
  }

  /**
   * Decides whether a principal has this permission.
   *
   * @param acl of the principal's policies; empty for a member
   */
  boolean isGrantedTo(Principal principal, Acl acl);

  /** Tells a principal what it lacks, as a sentence about it that starts with a verb. */
  String requirement();

  /** A permission that depends only on the kind of principal, so that no policy can grant it. */
  enum Audience implements Permission {
    ANYONE(""),
    AUTHENTICATED("is not authenticated"),
    CLIENTS("is not a client"),
    MEMBERS("is not a member of the cluster"),
    OPERATORS("is not an operator");

    private final String requirement;

    Audience(String requirement) {
      this.requirement = requirement;
    }

    @Override
    public boolean isGrantedTo(Principal principal, Acl acl) {
      return switch (this) {
        case ANYONE -> true;
        case AUTHENTICATED -> CLIENTS.isGrantedTo(principal, acl) || principal.mayActAsMember();
        case CLIENTS -> acl.isRoot() || (principal.isClient() && !acl.isSuspended());
        case MEMBERS -> principal.mayActAsMember();
        case OPERATORS -> acl.isRoot();
      };
    }

    @Override
    public String requirement() {
      return requirement;
    }
  }

  /** A permission that policies grant. */
  record OnPath(String path, Set<Capability> anyOf) implements Permission {
    public OnPath {
      anyOf = Sets.immutableEnumSet(anyOf);
    }

    @Override
    public boolean isGrantedTo(Principal principal, Acl acl) {
      return anyOf.stream().anyMatch(capability -> acl.permits(path, capability));
    }

    @Override
    public String requirement() {
      return "has no policy that grants %s on %s"
          .formatted(anyOf.stream().map(String::valueOf).collect(joining(" or ")), path);
    }
  }

  /** Any capability on any path in a directory, which is enough to learn what is mounted there. */
  record Within(String directory) implements Permission {
    @Override
    public boolean isGrantedTo(Principal principal, Acl acl) {
      return acl.reachesInto(directory);
    }

    @Override
    public String requirement() {
      return "has no policy that grants access to this mount";
    }
  }

  /** Joining the cluster under a node name. */
  record Join(NodeName node) implements Permission {
    @Override
    public boolean isGrantedTo(Principal principal, Acl acl) {
      return principal.equals(Principal.UNRESTRICTED)
          || principal.equals(new Principal(node.value(), Principal.Kind.MEMBER));
    }

    @Override
    public String requirement() {
      return "does not have the member certificate of " + node.value();
    }
  }
}
