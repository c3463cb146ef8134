// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import io.pawl.domain.value.ValueName;
import io.pawl.domain.writer.NodeName;
import java.util.Optional;

/** A capability on a path. Every operation requires at least one, and {@link Policy} decides. */
public record Permission(String path, Capability capability) {
  static final String VALUES = "secret/";
  static final String WRITERS = "sys/writers/";
  static final String MEMBERS = "sys/members/";

  /** Requires no credential. */
  public static final Permission PUBLIC = new Permission("sys/health", Capability.READ);

  /** Read the status, the metrics and the wrapped keys of the cluster. */
  public static final Permission CLUSTER_STATUS = new Permission("sys/status", Capability.READ);

  /** Read the digests that members compare. */
  public static final Permission STATE_DIGEST = new Permission("sys/digest", Capability.READ);

  /** Make a member compact its log, on behalf of an operator's request to another member. */
  public static final Permission LOG_COMPACTION =
      new Permission("sys/compaction", Capability.WRITE);

  /** Obtain, inspect and revoke one's own token, and discover the API. */
  public static final Permission SELF_SERVICE = new Permission("auth/self", Capability.WRITE);

  /** Administer the cluster. */
  public static final Permission OPERATOR = new Permission("sys/", Capability.SUDO);

  /** What a permission allows on its path. */
  public enum Capability {
    READ,
    WRITE,
    SUDO
  }

  /** Read every value whose name starts with the prefix. */
  public static Permission readValues(String prefix) {
    return new Permission(VALUES + prefix, Capability.READ);
  }

  public static Permission writeValue(ValueName name) {
    return new Permission(VALUES + name.value(), Capability.WRITE);
  }

  /** Read the registry row in a writer's slot. */
  public static Permission readWriter(NodeName writer) {
    return new Permission(WRITERS + writer.value(), Capability.READ);
  }

  /** Register an epoch for a writer. */
  public static Permission registerWriter(NodeName writer) {
    return new Permission(WRITERS + writer.value(), Capability.WRITE);
  }

  /** Join the cluster under a node name. */
  public static Permission join(NodeName node) {
    return new Permission(MEMBERS + node.value(), Capability.WRITE);
  }

  /** The name or prefix of the values that this permission covers, if it covers any. */
  public Optional<String> values() {
    return below(VALUES);
  }

  Optional<String> below(String parent) {
    return path.startsWith(parent)
        ? Optional.of(path.substring(parent.length()))
        : Optional.empty();
  }
}
