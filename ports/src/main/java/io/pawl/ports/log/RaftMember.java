// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.registry.NodeName;

/// A cluster member and its addresses.
///
/// @param id a name and a suffix, which together are unique. In the library, that is the node's
///   name and a random number that belongs to its data directory, such as `n1-5f2a9c41`
/// @param address the Raft address, as `HOST:PORT`
/// @param httpAddress the address for HTTP requests from members and operators, as `HOST:PORT`, or
///   empty if the member serves none. The log only replicates it
public record RaftMember(String id, String address, String httpAddress) {
  private static final char SEPARATOR = '-';

  public RaftMember {
    checkArgument(id.lastIndexOf(SEPARATOR) > 0, "Invalid member id '%s'.", id);
    checkArgument(!address.isEmpty(), "Member %s must have a Raft address.", id);
  }

  /// Creates a member that serves no HTTP requests.
  public RaftMember(String id, String address) {
    this(id, address, "");
  }

  /// Returns the member id for a node with a new data directory.
  public static String id(NodeName name, int random) {
    return name.value() + SEPARATOR + "%08x".formatted(random);
  }

  /// Returns the id without its suffix. The library tells its nodes apart by this name.
  public NodeName name() {
    return new NodeName(node());
  }

  /// Returns [#name] as a string, without the cost of validating it.
  public String node() {
    return nodeOf(id);
  }

  /// Returns the name of the node that a member id belongs to.
  public static String nodeOf(String id) {
    return id.substring(0, id.lastIndexOf(SEPARATOR));
  }
}
