// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.refusal;

import io.pawl.domain.fault.Sentinel;

/**
 * What to do in a situation that is more specific than a {@linkplain Sentinel#remedy sentinel's
 * remedy}, or that has no sentinel, such as a warning.
 *
 * <p>The core's messages mention a Java method or a setting only inside a remedy or one of these
 * phrases, and always include the whole phrase. A product with another interface, such as a command
 * line, can therefore search a message for each phrase and substitute its own wording.
 */
public enum Advice {
  ROTATE_STORAGE_KEY("Rotate the storage key with `Keys.rotate`."),
  ROTATE_RAFT_KEY("Rotate the Raft key with `Keys.rotate`."),
  FINISH_KEK_REPLACEMENT("Call `Keys.rewrap` first."),
  RESTORE_WITHOUT_NEW_KEYS(
      "Pass `NodeBuilder.restore` a backup from before the key ring was full."),
  RESTORE_AROUND_DAMAGE("`NodeBuilder.restore` restores the rest."),
  // Only the secret store runs a node with neither data nor an ID, so only its wording of these two
  // names an action.
  INITIALIZE_WITHOUT_PEERS("This node has neither peers nor a database ID."),
  INITIALIZE_PEERS("No peer has a cluster yet, and this node has no database ID."),
  LIST_PEERS("No other peers are configured. List the members with `NodeBuilder.peers`."),
  RESTORE_LOST_DATABASE(
      "No peer has any data. Check the list of peers, and every node's path and volume. Only if"
          + " the data is lost on all nodes, stop one, call `NodeBuilder.restore` there, and give"
          + " every node the new ID."),
  START_EVERY_PEER("Start every peer, so that it can confirm that it has no cluster."),
  CHECK_PEERS(
      "No peer can add this node. Check that `NodeBuilder.peers`"
          + " lists the addresses at which members serve requests, not those for Raft."),
  LIST_MEMBERS("`Database.members` shows the state of each member."),
  CONSIDER_RECOVERY("If the quorum is lost for good, see `NodeBuilder.recover`."),
  RESUME_ALONE("To resume, stop the node and call `NodeBuilder.recover`."),
  RECOVER_AGAIN("If the recovery has failed, call `NodeBuilder.recover` again."),
  RESTORE_OR_SALVAGE(
      "Otherwise, restore a backup with `NodeBuilder.restore` on a node with an empty data"
          + " directory, or salvage what is still readable with a forced `NodeBuilder.recover`."),
  CONFIGURE_PEERS(
      "Configure it with `NodeBuilder.listen`, and with its name, peers and database ID."),
  MOVE_OR_FORK(
      "If this is the only current copy, and the original will never run again, call"
          + " `NodeBuilder.recover` without force, which keeps the ID."
          + " To run this directory as a separate database with a new ID, start it once"
          + " without `NodeBuilder.database`."),
  READ_OR_REMOVE("Transactions can still read and remove rows."),
  ONLY_READ("Transactions can still read rows, but not remove them."),
  KEEP_FEWER_BACKUPS(
      "Delete old backups and keep fewer with `NodeBuilder.backups`, or use another disk."),
  ADVERTISE_REACHABLE_ADDRESSES(
      "Pass `NodeBuilder.advertise` addresses that others can connect to."),
  REISSUE_CERTIFICATE("Reissue it, or correct the CA file of `NodeBuilder.tls` on every node."),
  /** A clause without a period, because it is quoted within other sentences. */
  TRUST_THE_ISSUER("a member's issuer must itself be in the CA file of `NodeBuilder.tls`"),
  SEPARATE_MEMBERS_CA("Give the members a CA of their own."),
  SEPARATE_PUBLIC_CA("Do not trust that CA for clients or members.");

  private final String text;

  Advice(String text) {
    this.text = text;
  }

  /** Returns the advice for an application that calls the core's Java API. */
  public String text() {
    return text;
  }
}
