// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import com.google.common.collect.ImmutableMap;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.refusal.Advice;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces the core's advice, which names Java methods, with advice that names {@code pawl}
 * commands and options. The secret store applies it wherever a message reaches a user: in
 * responses, in a member's status, in the server log, in the client's exceptions and on the command
 * line.
 *
 * <p>It works on text, because an error is often quoted in another message by then, such as the
 * reason why a member is not ready. The core always quotes a remedy or an {@link Advice} whole, and
 * the phrases to look for come from the core's constants, so the two cannot drift apart.
 */
public final class OperatorAdvice {
  private static final List<Map.Entry<String, String>> REMEDIES =
      List.of(
          remedy(CoreError.KEY_ID_RESERVED, "Use an id that `pawl keys list` shows."),
          remedy(
              CoreError.CLUSTER_TOO_OLD,
              "Run Pawl 4.0 on every node. Run `pawl upgrade`, and then `pawl compact`, before"
                  + " you install this release again. If the other members already run this release,"
                  + " start this node with an empty data directory instead."),
          remedy(
              ClusterError.ALREADY_INITIALIZED,
              "To create another cluster, start a node with an empty data directory, and without"
                  + " --database or --join."),
          remedy(
              CoreError.UPGRADE_REQUIRED,
              "Install the new release on every member, then run `pawl upgrade`."),
          remedy(
              CoreError.KEY_UNKNOWN,
              "Use an id that `pawl keys list` shows. Data that another cluster encrypted must be"
                  + " decrypted there."),
          remedy(
              CoreError.KEY_IN_USE,
              "Retry when `pawl keys list` shows no ciphertexts under it. If the count stops"
                  + " falling, the leader's server log says why."),
          remedy(CoreError.KEY_RING_FULL, "Retire old keys with `pawl keys retire`."),
          remedy(CoreError.KEY_RING_CHANGED, "Run `pawl kek replace` again."),
          remedy(
              CoreError.ALREADY_BOOTSTRAPPED,
              "No action is needed. To generate a new key, run `pawl rotate --purpose storage`."),
          remedy(
              CoreError.NOT_BOOTSTRAPPED,
              "The first leader generates them. Check with `pawl members list` that there is a"
                  + " leader, then retry."),
          remedy(
              LogError.NO_LEADER,
              "The request had no effect. Check with `pawl members list` that a majority is up,"
                  + " then retry."),
          remedy(
              LogError.LOG_NOT_PURGED,
              "Wait until `pawl members list` shows that the member has caught up, then retry. If"
                  + " that fails, restart the member."),
          remedy(
              LogError.VOTE_LOST,
              "The member rejoins its cluster automatically. If a majority is affected, run `pawl"
                  + " recover`."),
          remedy(
              LogError.LOG_DAMAGED,
              "The member rejoins its cluster automatically. If it is the only member, restore a"
                  + " backup, or salvage what is readable with `pawl recover --force`."),
          remedy(
              LogError.MEMBERS_CHANGING,
              "Wait for it to finish. `pawl members list` shows the result."),
          remedy(
              LogError.MEMBER_REMOVED,
              "Check with `pawl members list` that the removal was intended. If it was not, keep"
                  + " this data directory, which may be the only good copy. If it was, the node can rejoin"
                  + " with an empty one."),
          remedy(
              LogError.SNAPSHOT_EMPTY,
              "Wait until `pawl members list` shows an applied entry, then retry."),
          remedy(
              StoreError.STORE_UNSUPPORTED,
              "Select an available engine with --store, which rebuilds the store, or run the"
                  + " version that wrote it."),
          remedy(
              StoreError.DISK_SPACE_LOW,
              "Free up disk space on that member, or delete values with their history and then run"
                  + " `pawl snapshot` on each member. If the snapshot does not fit, delete more values and"
                  + " try again."),
          remedy(
              StoreError.ROW_LIMIT_REACHED,
              "Restart that member with a larger heap (-Xmx), delete values with their history, or"
                  + " remove a mount."),
          remedy(
              KekError.KEKS_SWAPPED,
              "Keep both KEKs. To replace a KEK, pass one that the cluster has never used as --kek, and"
                  + " the one that it needs as --old-kek. Otherwise, pass only the one that it needs."
                  + " `pawl kek check` shows a KEK's ID."),
          remedy(KekError.KEK_REQUIRED, "Pass the cluster's KEK with --kek."),
          remedy(
              KekError.KEK_MALFORMED,
              "Use a file created by `pawl kek generate`, without a trailing newline."),
          remedy(
              KekError.KEK_MISMATCH,
              "Use the KEK that wrapped the keys. While replacing a KEK, pass both: --kek NEW"
                  + " --old-kek OLD."),
          remedy(
              ClusterError.NOT_INITIALIZED,
              "If the node has had data, check --data and its volume. A node with --join enters an"
                  + " existing cluster by itself. Only if there is no cluster yet, run `pawl init` on one node, without --database."),
          remedy(
              ClusterError.RECOVERY_UNSAFE,
              "Start every node that still has its data, and recover from the one that `pawl"
                  + " recover` names."),
          remedy(
              ClusterError.MEMBER_SUSPENDED,
              "Send requests to another member. `pawl members list` shows the state of each."),
          remedy(
              ClusterError.REMOVAL_UNCONFIRMED,
              "Start the members that are down, and compare `pawl members list` on both nodes. If"
                  + " this one was removed or replaced, stop it. Otherwise, the reporting node may"
                  + " have split off from the cluster."),
          remedy(
              ClusterError.UPGRADE_BLOCKED,
              "Upgrade, start or remove the listed members, then run `pawl upgrade` again."),
          remedy(
              ClusterError.KEY_IN_LOG,
              "Start or remove any member that `pawl members list` shows as down, and retry."),
          remedy(
              RequestError.TLS_REQUIRED,
              "Use https addresses, and configure TLS on the client and the node. `pawl certs"
                  + " generate` creates certificates."),
          remedy(
              RequestError.NOT_PERMITTED,
              "An operator can find the cause with `pawl access explain`, and change the policies."));

  /** From the core's phrase to the secret store's. */
  private static final ImmutableMap<String, String> REPLACEMENTS =
      Stream.concat(
              REMEDIES.stream(),
              Stream.of(Advice.values()).map(it -> Map.entry(it.text(), wordingOf(it))))
          .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));

  private OperatorAdvice() {}

  /** Returns a message with the secret store's advice in place of the core's. Idempotent. */
  public static String reword(String message) {
    String reworded = message;
    for (Map.Entry<String, String> phrase : REPLACEMENTS.entrySet()) {
      reworded = reworded.replace(phrase.getKey(), phrase.getValue());
    }
    return reworded;
  }

  /** Returns a fault with the secret store's advice in its detail and its remedy. */
  public static Fault reword(Fault fault) {
    return fault.reworded(OperatorAdvice::reword);
  }

  private static Map.Entry<String, String> remedy(Sentinel error, String remedy) {
    return Map.entry(error.remedy(), remedy);
  }

  private static String wordingOf(Advice advice) {
    return switch (advice) {
      case ROTATE_STORAGE_KEY -> "Run `pawl rotate --purpose storage`.";
      case FINISH_KEK_REPLACEMENT -> "Run `pawl kek replace` first.";
      case ROTATE_RAFT_KEY -> "Run `pawl rotate --purpose raft`.";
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
      case START_EVERY_PEER ->
          "Every --join node must confirm that it has no cluster, so start any that is down. Only if"
              + " one is lost for good, or does not exist yet, leave it out of --join until it runs.";
      case CHECK_PEERS ->
          "None of the --join nodes is in a cluster with a leader. Check that --join lists the"
              + " --http addresses of members.";
      case LIST_MEMBERS -> "See `pawl members list`.";
      case CONSIDER_RECOVERY -> "If the quorum is lost for good, see `pawl recover`.";
      case RESUME_ALONE -> "To resume, run `pawl recover --yes`.";
      case RECOVER_AGAIN -> "If the recovery has failed, run `pawl recover` again.";
      case RESTORE_OR_SALVAGE ->
          "Otherwise, restore a backup with `pawl init --from` on a node with an empty data"
              + " directory, or salvage what is still readable with `pawl recover --force`.";
      case MOVE_OR_FORK ->
          "If this is the only current copy, run `pawl recover --yes`, which keeps the ID.";
      case CONFIGURE_PEERS -> "Pass it its addresses with --listen, --http and --join.";
      case READ_OR_REMOVE -> "Reads, revocations and purges of existing values still work.";
      case ONLY_READ -> "Only reads and revocations still work.";
      case KEEP_FEWER_BACKUPS -> "Delete old backups and lower --backup-keep, or use another disk.";
      case ADVERTISE_REACHABLE_ADDRESSES ->
          "Set --advertise-listen and --advertise-http to addresses that others can connect to.";
      case REISSUE_CERTIFICATE -> "Reissue it, or correct --members-ca on every node.";
      case TRUST_THE_ISSUER -> "a member's issuer must itself be in --members-ca";
      case SEPARATE_MEMBERS_CA -> "Use separate CAs for --members-ca and --tls-ca.";
      case SEPARATE_PUBLIC_CA -> "Keep the CA of --public-cert out of --tls-ca and --members-ca.";
    };
  }
}
