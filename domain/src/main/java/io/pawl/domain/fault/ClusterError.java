// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of a node's lifecycle and of cluster administration.
public enum ClusterError implements Sentinel {
  HISTORY_DIVERGED(
      Kind.CORRUPT,
      "This member's state differs from the others' after applying the same entries.",
      "Keep its data directory for analysis, remove the member, and start the node with an empty one."),
  NOT_INITIALIZED(
      Kind.NOT_SERVING,
      "This node does not belong to a cluster yet.",
      "If the node has had data, check the path and the volume of its data directory. If a"
          + " restore was interrupted, repeat it. Create a database only if there is none yet. To"
          + " do that, run `pawl database create` or call `NodeBuilder.create`, on one node."),
  ALREADY_INITIALIZED(
      Kind.CONFLICT,
      "The cluster is already initialized.",
      "Start the node to use that database. To create or restore another, choose an empty"
          + " data directory. Pass that directory to --data or `NodeBuilder.data`."),
  DATABASE_MISMATCH(
      Kind.CONFLICT,
      "The data directory holds another database than the node is configured with.",
      "Check the path, the volume and the configured ID, which must be the same on every node."
          + " After a restore or a forced recovery, give every node the new ID. If the directory's"
          + " database is not the one that you want, move the directory away and keep it."),
  WRONG_DATABASE_KIND(
      Kind.CONFLICT,
      "The server is not a Pawl node. Nothing was changed.",
      "Check that the address is one at which a node serves requests."),
  NODE_NOT_READY(
      Kind.NOT_SERVING,
      "The node is not ready to serve.",
      "Resolve the reported problems, or allow more time, and repeat the call."),
  ALREADY_RECOVERED(
      Kind.CONFLICT,
      "Another node has already recovered this cluster.",
      "While the recovered cluster runs, a second recovery would cause a split brain, so it cannot"
          + " be forced."),
  RECOVERY_REFUSED(
      Kind.CONFLICT,
      "The cluster has a leader or can elect one, so recovery could cause a split brain.",
      "Wait for the election, and check that the running members can reach each other's"
          + " Raft addresses. To recover anyway, stop the other members first."),
  RECOVERY_UNSAFE(
      Kind.CONFLICT,
      "Recovering from this node could lose acknowledged writes.",
      "Start every node that still has its data, and check its volume. If addresses have"
          + " changed, include the new ones. Then recover on the node with the newest log. To see"
          + " the options, run `pawl recover` with every node's address, or see"
          + " `NodeBuilder.recover`."),
  MEMBER_SUSPENDED(
      Kind.NOT_SERVING,
      "This member has stopped serving, because it is damaged, runs on a copied data directory, or"
          + " has left its cluster.",
      "Send requests to another member. `pawl members list` and `Database.members` show the"
          + " state of each member."),
  REMOVAL_UNCONFIRMED(
      Kind.NOT_SERVING,
      "A node reports that this member was removed, but too few members confirm it.",
      "Start the members that are down, and compare the lists of members on both nodes. If"
          + " this one was removed or replaced, stop it. Otherwise, the reporting node may have"
          + " split off from the cluster. `pawl members list` and `Database.members` show the"
          + " state of each member."),
  UPGRADE_BLOCKED(
      Kind.CONFLICT,
      "Not every member is known to support the new cluster version, so it was not raised.",
      "Upgrade, start or remove the listed members, and then raise the version again, with"
          + " `pawl upgrade` or `Database.upgrade`."),
  MEMBER_LOST_DATA(
      Kind.CORRUPT,
      "This member's log lacks entries that it has acknowledged.",
      "The member rejoins its cluster automatically. This usually follows a disk restore or"
          + " a snapshot rollback."),
  FILESYSTEM_UNSUPPORTED(
      Kind.ENVIRONMENT,
      "The data directory's file system cannot write, sync and rename files durably.",
      "Put the data directory on a local file system that has free space."),
  SYMLINK_FOUND(
      Kind.ENVIRONMENT,
      "A symbolic link has replaced one of Pawl's files in the data directory.",
      "Pawl creates no links, so find out who did. Put the file back. If the other members are"
          + " ready, you can instead remove this member, and start the node with a new, empty data directory."),
  BACKUP_UNKNOWN(
      Kind.NOT_FOUND,
      "This member holds no such backup.",
      "Take a new backup, and only one at a time on each member."),
  KEY_IN_LOG(
      Kind.CONFLICT,
      "A member's log or snapshot may still need the key.",
      "Start or remove any member that is down, and retry. `pawl members list` and"
          + " `Database.members` show the state of each member."),
  MEMBERS_NOT_READY(
      Kind.CONFLICT,
      "A change to the keys needs every member, but one is down or cannot take part. The request had no effect.",
      "Resolve that, and retry. Every member must be running."),
  NEW_KEK_REQUIRED(
      Kind.CONFLICT,
      "The KEK cannot be replaced until every member has a new one.",
      "Restart every node with both the new KEK and the old one, using `KekSource.replacing`, and retry."),
  COMPACTION_INCOMPLETE(
      Kind.CONFLICT,
      "Some members have not replaced their old files, so they may still hold old keys and removed rows.",
      "Start or repair those members, or give them the space that they lack, and retry. If you are replacing the KEK, keep the old"
          + " one until that succeeds.");

  private final Definition definition;

  ClusterError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
