// SPDX-License-Identifier: Apache-2.0
package io.pawl.operator;

import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.Wording;

/** Words the core's advice for an operator who runs the {@code pawl} command. */
public enum OperatorWording implements Wording {
  INSTANCE;

  @Override
  public String of(Advice advice) {
    return switch (advice) {
      case LIST_KEYS -> "See `pawl keys list`.";
      case ROTATE_KEY ->
          "Run `pawl rotate --purpose storage`, or `pawl rotate --purpose raft` for a Raft"
              + " key.";
      case RETIRE_KEYS -> "Run `pawl keys retire`.";
      case REWRAP -> "Run `pawl kek replace`.";
      case UPGRADE -> "Run `pawl upgrade`.";
      case UPGRADE_AND_COMPACT ->
          "For a cluster, start every node on Pawl 5.0, run `pawl upgrade`, and wait until"
              + " `pawl members list` shows cluster version 6 for every member. Then return to this"
              + " release. If the other members are at version 6, do so only on this node."
              + " For a backup, start a new cluster from it on Pawl 5.0, with an application's"
              + " `pawl database restore` or the secret store's `pawl init --from FILE --keep-tokens`."
              + " Run `pawl upgrade` there, revoke any token that `pawl init` has printed, and take a"
              + " new backup with `pawl backup create`.";
      case REMOVE_MEMBER -> "To remove a member, pass its ID to `pawl members remove`.";
      case LIST_MEMBERS -> "See `pawl members list`.";
      case RECOVER -> "To see the options, run `pawl recover` with every node's address.";
      case SALVAGE -> "To salvage the only member, run `pawl recover --force`.";
      case CREATE_DATABASE -> "To do that, run `pawl init` on one node, without --database.";
      case START_EMPTY -> "Start that node without --database or --join.";
      case SELECT_ENGINE -> "--store selects the engine.";
      case FREE_DISK_SPACE ->
          "Delete values with their history, and then run `pawl snapshot` on each member.";
      case FREE_MEMORY -> "To remove rows, delete values with their history, or remove a mount.";
      case CONFIGURE_KEK -> "Pass it with --kek.";
      case GENERATE_KEK -> "`pawl kek generate` writes such a file.";
      case CONFIGURE_BOTH_KEKS ->
          "To pass both, use --kek NEW --old-kek OLD. `pawl kek check` shows a KEK's ID.";
      case CONFIGURE_TLS ->
          "Clients must use https addresses. `pawl certs generate` creates certificates.";
      case CHECK_PERMISSIONS ->
          "An operator can find the cause with `pawl access explain`, and change the"
              + " policies.";
      case USE_EARLIER_RELEASE ->
          "If it is the secret store's, stay on Pawl 5.1.0, the last release that includes the secret store.";
      case RESTORE_WITHOUT_NEW_KEYS ->
          "Run `pawl init` on an empty node, and then `pawl restore --force` with a backup.";
      case RESTORE_AROUND_DAMAGE -> "`pawl init --from` restores the rest.";
      case INITIALIZE_WITHOUT_PEERS ->
          "Started without --join. To initialize a new cluster, run `pawl init`.";
      case INITIALIZE_PEERS ->
          "None of the --join nodes has a cluster yet. To initialize one, run `pawl init`.";
      case LIST_PEERS -> "Started without --join. List the members with --join.";
      case RESTORE_LOST_DATABASE ->
          "None of the --join nodes has any data. Check --join, and every node's --data and volume."
              + " Only if the data is lost on all nodes, restart one without --database, run `pawl init"
              + " --from` there, and give every node the new ID.";
      case CHECK_PEERS ->
          "None of the --join nodes is in a cluster with a leader. Check that --join lists the"
              + " --http addresses of members.";
      case CONSIDER_RECOVERY -> "If the quorum is lost for good, see `pawl recover`.";
      case RESUME_ALONE -> "To resume, run `pawl recover --yes`.";
      case RECOVER_AGAIN -> "If the recovery has failed, run `pawl recover` again.";
      case RESTORE_OR_SALVAGE ->
          "Otherwise, restore a backup with `pawl init --from` on a node with an empty data"
              + " directory, or salvage what is still readable with `pawl recover --force`.";
      case CONFIGURE_PEERS -> "Pass it its addresses with --listen, --http and --join.";
      case MOVE_OR_FORK ->
          "If this is the only current copy, run `pawl recover --yes`, which keeps the ID.";
      case READ_OR_REMOVE -> "Reads, revocations and purges of existing values still work.";
      case ONLY_READ -> "Only reads and revocations still work.";
      case ADVERTISE_REACHABLE_ADDRESSES ->
          "Set --advertise-listen and --advertise-http to addresses that others can connect to.";
      case CHECK_MEMBERS_CA -> "--members-ca sets the members' CA.";
    };
  }
}
