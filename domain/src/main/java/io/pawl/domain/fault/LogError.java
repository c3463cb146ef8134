// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of the replicated log, its snapshots and its membership.
public enum LogError implements Sentinel {
  OVERLOADED(
      Kind.OVERLOADED, "The node is overloaded.", "The request had no effect. Retry shortly."),
  NO_LEADER(
      Kind.NO_QUORUM,
      "No leader is reachable, or the leader cannot take the request yet.",
      "The request had no effect. Check that a majority is up, then retry. `pawl members"
          + " list` and `Database.members` show the state of each member."),
  LOG_FAILED(
      Kind.ENVIRONMENT,
      "The replicated log could not be read or written.",
      "Check the disk, its free space and the file permissions, then restart the node."),
  LOG_NOT_PURGED(
      Kind.CONFLICT,
      "The member wrote a snapshot, but has not purged its log.",
      "Wait until the member has caught up, then retry. If that fails, restart the member."
          + " `pawl members list` and `Database.members` show the state of each member."),
  LOG_UNSUPPORTED(
      Kind.ENVIRONMENT,
      "The Raft library's release is unsupported, or the JVM restricts it.",
      "Pin the library to the version that Pawl depends on, or pass the JVM option"
          + " that the message names."),
  VOTE_LOST(
      Kind.CORRUPT,
      "This member has lost its Raft term and vote, so it could vote twice in an election.",
      "The member rejoins its cluster automatically. Recover the cluster only if a majority"
          + " is affected. To see the options, run `pawl recover` with every node's address, or"
          + " see `NodeBuilder.recover`."),
  LOG_DAMAGED(
      Kind.CORRUPT,
      "The Raft log is corrupt.",
      "The member rejoins its cluster automatically. If it is the only member, restore a"
          + " backup, or salvage what is readable. To salvage the only member, run `pawl recover"
          + " --force`, or call `NodeBuilder.forceRecovery`."),
  LOG_ENTRY_TOO_LARGE(
      Kind.CONFLICT,
      "The entry would exceed Ratis' size limit.",
      "Split the change into smaller requests."),
  LOG_ENTRY_ALTERED(
      Kind.CORRUPT,
      "A log entry was modified, corrupted, moved or forged.",
      "The member rejoins its cluster automatically. If it is the only member, restore a backup."),
  MEMBERS_CHANGING(
      Kind.UNRESOLVED,
      "A membership change is in progress.",
      "Wait for it to finish. `pawl members list` and `Database.members` show the state of"
          + " each member."),
  MEMBERS_MISSING(
      Kind.CONFLICT,
      "Too few members are reachable for a membership change, which could cost the cluster its"
          + " quorum.",
      "Start the unreachable members, or remove any that is lost for good. A joining node"
          + " then continues automatically. To remove a member, pass its ID to `pawl members"
          + " remove` or `Database.removeMember`."),
  MEMBER_REMOVED(
      Kind.CONFLICT,
      "This node has been removed from the cluster or replaced.",
      "Check that the removal was intended. If it was not, keep this data directory, which"
          + " may be the only good copy. If it was, the node can rejoin with an empty one. `pawl"
          + " members list` and `Database.members` show the state of each member."),
  NAME_IN_USE(
      Kind.CONFLICT,
      "A running member already has this name.",
      "Check that this node was not started twice, or choose another name. To replace that member, stop it first."),
  MEMBER_DATA_MISSING(
      Kind.CONFLICT,
      "A member already has this node's name, and its data is not in this node's data directory.",
      "First check the path and the volume of the data directory, and restart the node on"
          + " the right one. Only if that data is lost for good, remove the member. This node then"
          + " joins without a restart. To remove a member, pass its ID to `pawl members remove` or"
          + " `Database.removeMember`."),
  SNAPSHOT_MALFORMED(
      Kind.CORRUPT,
      "The snapshot or backup is incomplete, corrupt or has been tampered with.",
      "Take the backup again, or get another copy of it. A Pawl member replaces its own snapshot"
          + " automatically."),
  SNAPSHOT_VERSION_UNKNOWN(
      Kind.CORRUPT,
      "The snapshot has an unsupported format version.",
      "Use the version of Pawl that wrote it, or a newer one."),
  SNAPSHOT_FOREIGN(
      Kind.CONFLICT, "The snapshot belongs to another cluster.", "Use a snapshot of this cluster."),
  SNAPSHOT_EMPTY(
      Kind.CONFLICT,
      "The member has not applied any entries, so there is nothing to snapshot.",
      "Wait until the member has applied an entry, then retry. `pawl members list` and"
          + " `Database.members` show the state of each member."),
  STATE_MISMATCH(
      Kind.CONFLICT,
      "The data directory belongs to another node or cluster.",
      "Give each node its own data directory. To join another cluster, start the node with"
          + " an empty one, and keep the old one."),
  ADDRESS_UNAVAILABLE(
      Kind.ENVIRONMENT,
      "The node cannot listen on its address.",
      "Stop the process that is using the port, or choose another port.");

  private final Definition definition;

  LogError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
