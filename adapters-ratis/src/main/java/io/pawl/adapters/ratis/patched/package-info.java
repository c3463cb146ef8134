// SPDX-License-Identifier: Apache-2.0
/**
 * Workarounds for defects and missing features in Ratis 3.3.0. {@link PatchedRpc} installs them,
 * except for {@link LogHook}, {@link SyncMarkWriter}, {@link ReplyExecutor}, {@link NoMetrics} and
 * the updater's {@link Signal}.
 *
 * <p>The tests that are annotated with {@code Justifies} reproduce the defects without the patches.
 * After upgrading Ratis, run them with {@code -Pfaults}: each failure names a patch that may no
 * longer be needed.
 *
 * <table>
 *   <caption>Patches and the tests that justify them</caption>
 *   <tr>
 *     <th>Patch
 *     <th>Defect in Ratis
 *     <th>Test
 *   <tr>
 *     <td>{@link PatchedServer}: recipient check
 *     <td>Accepts RPCs addressed to a previous member at the same address.
 *     <td>{@code a_follower_acknowledges_entries_addressed_to_another_member}
 *   <tr>
 *     <td>{@link PatchedServer}: allowlist
 *     <td>The admin and client APIs cannot be disabled.
 *     <td>{@code anyone_who_can_connect_can_delete_the_log}
 *   <tr>
 *     <td>{@link Elections}: {@code start}
 *     <td>A joining node neither votes nor stands, even if the configuration depends on it.
 *     <td>{@code a_joining_node_refuses_to_vote}
 *   <tr>
 *     <td>{@link Elections}: {@code vote}
 *     <td>Rejects a candidate that is missing from an outdated configuration.
 *     <td>{@code a_candidate_that_the_voter_has_not_heard_of_is_rejected}
 *   <tr>
 *     <td>{@link Elections}: {@code followConfiguration}
 *     <td>Shuts down a joining node that times out before it has received its configuration.
 *     <td>{@code a_joining_node_shuts_down_when_it_loses_the_leader}
 *   <tr>
 *     <td>{@link Elections}: {@code restartTimer}
 *     <td>Never times out again after rejecting a snapshot chunk.
 *     <td>{@code a_rejected_snapshot_chunk_stays_outstanding}
 *   <tr>
 *     <td>{@link FollowerAcks}: wait for earlier appends
 *     <td>Acknowledges resent entries from memory.
 *     <td>{@code resent_entries_are_acknowledged_before_they_are_synced}
 *   <tr>
 *     <td>{@link FollowerAcks}: {@code whenSynced}
 *     <td>Treats entries as synced if the entries they overwrite were.
 *     <td>{@code entries_that_overwrite_others_are_acknowledged_before_they_are_synced}
 *   <tr>
 *     <td>{@link FollowerAcks}: {@code exclusively}
 *     <td>Can grant a vote between checking and appending entries.
 *     <td>{@code an_entry_is_acknowledged_after_a_vote_for_a_candidate_that_lacks_it}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code limitCommit}
 *     <td>A follower commits one entry more than a request has matched.
 *     <td>{@code a_heartbeat_commits_an_entry_that_the_leader_may_not_have}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code resendUnacknowledged}
 *     <td>A write whose acknowledgement is lost stalls until the next write.
 *     <td>{@code an_entry_is_not_resent_after_its_acknowledgement_is_lost}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code onReply}
 *     <td>A node that retries a failed join never catches up.
 *     <td>{@code entries_rejected_as_already_committed_never_count_as_replicated}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code batchingMillisLeft}
 *     <td>Batches only by waiting a fixed time between requests.
 *     <td>{@code batching_delays_an_entry_even_if_no_request_is_in_flight}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code getWaitTimeMs}
 *     <td>Busy-waits after losing the connection to an up-to-date follower.
 *     <td>{@code the_appender_spins_while_an_up_to_date_follower_is_disconnected}
 *   <tr>
 *     <td>{@link ResendingAppender}: {@code announcementMillisLeft}
 *     <td>Sends a new commit index only with the next entry or heartbeat.
 *     <td>{@code followers_do_not_learn_of_a_commit_until_the_next_heartbeat}
 *   <tr>
 *     <td>{@link Signal}
 *     <td>The appender and the state machine updater can miss a wakeup.
 *     <td>{@code a_signal_sent_just_before_the_appender_waits_is_lost}
 *   <tr>
 *     <td>{@link SnapshotSender}
 *     <td>Sends no heartbeats during a transfer, so a slow chunk fails a join.
 *     <td>{@code a_follower_gets_no_heartbeats_while_a_chunk_is_in_flight}
 *   <tr>
 *     <td>{@link SnapshotStream}: errors
 *     <td>Waits for replies on a stream that has failed.
 *     <td>{@code a_failed_stream_blocks_the_appender_until_its_chunks_time_out}
 *   <tr>
 *     <td>{@link SnapshotStream}: timeout
 *     <td>Waits forever for the replies to the last chunks.
 *     <td>{@code the_last_chunks_of_a_snapshot_never_time_out}
 *   <tr>
 *     <td>{@link SnapshotStream}: replies
 *     <td>Keeps sending after a chunk is declined, and leaves an expired one pending.
 *     <td>{@code the_whole_snapshot_is_sent_to_a_follower_that_declines_every_chunk}
 *   <tr>
 *     <td>{@link SnapshotStream}: memory
 *     <td>Retains acknowledged snapshot chunks until their timeout expires.
 *     <td>{@code a_snapshot_chunk_stays_in_memory_after_it_is_acknowledged}
 *   <tr>
 *     <td>{@link SnapshotReceiver}, {@link SnapshotInbox}: {@code clear}
 *     <td>Never deletes a partial snapshot.
 *     <td>{@code an_interrupted_transfer_is_never_deleted}
 *   <tr>
 *     <td>{@link SnapshotReceiver}, {@link SnapshotInbox}: {@code received}
 *     <td>Discards the log for a snapshot that it has not synced.
 *     <td>{@code a_snapshot_is_acknowledged_before_it_is_synced}
 *   <tr>
 *     <td>{@link SnapshotInbox}: {@code scratchDirectory}
 *     <td>Replaces the snapshot directory in two steps, between which there is none.
 *     <td>{@code installing_a_snapshot_replaces_the_whole_snapshot_directory}
 *   <tr>
 *     <td>{@code Snapshotter.acceptReceived}
 *     <td>Votes as if its log were empty while it loads a snapshot.
 *     <td>{@code a_follower_that_is_loading_a_snapshot_votes_for_a_candidate_with_an_empty_log}
 *   <tr>
 *     <td>{@code SnapshotDirectory.digestOf}
 *     <td>Cannot compute the digest of a file of more than 2 GiB.
 *     <td>{@code the_digest_of_more_than_two_gibibytes_cannot_be_computed}
 *   <tr>
 *     <td>{@link ReplicationSource}
 *     <td>Resends a corrupt snapshot, or rereads a corrupt segment, forever.
 *     <td>{@code CorruptionTest}, with the patch removed
 *   <tr>
 *     <td>{@link SnapshotReload}
 *     <td>Never loads a snapshot that is installed while the previous one is being loaded.
 *     <td>{@code SnapshotReloadTest}, with the patch removed
 *   <tr>
 *     <td>{@code FailedUpdater}
 *     <td>Never finishes shutting down if an entry fails meanwhile.
 *     <td>{@code a_member_can_be_stopped_while_it_waits_for_a_key}, with the patch removed
 *   <tr>
 *     <td>{@link Reconnector}
 *     <td>Keeps using a dead connection to a peer that has a new IP address.
 *     <td>{@code a_connection_that_never_responds_is_kept}
 *   <tr>
 *     <td>{@link ReadConfirmation}, {@link Leadership}
 *     <td>Confirms leadership once per commit index rather than once per read.
 *     <td>{@code a_partitioned_leader_serves_linearizable_reads}
 *   <tr>
 *     <td>{@link ObservedLeaderState}: {@code checkHealth}
 *     <td>A dead joining node blocks membership changes under load.
 *     <td>{@code adding_a_dead_node_does_not_time_out_while_the_leader_is_busy}
 *   <tr>
 *     <td>{@link Leadership}: {@code replace}, for a joining node
 *     <td>Adds a node whose appender has died as if it had caught up.
 *     <td>{@code ratis_adds_a_node_that_has_received_nothing}
 *   <tr>
 *     <td>{@link Leadership}: {@code replace}, for a member
 *     <td>Removes a restarted appender when a later join fails.
 *     <td>{@code ratis_stops_replicating_to_a_member_after_a_failed_join}
 *   <tr>
 *     <td>{@link OpenSegment}
 *     <td>Cannot close a segment on demand, and purges only closed ones.
 *     <td>{@code entries_in_the_open_segment_cannot_be_purged}
 *   <tr>
 *     <td>{@link CandidateRpc}
 *     <td>Has no hook that runs before an election, and lets one voter shut a candidate down.
 *     <td>{@code a_state_machine_cannot_veto_its_own_candidacy}
 *   <tr>
 *     <td>{@link LogHook}
 *     <td>Writes and trusts configuration entries without consulting the state machine.
 *     <td>{@code ForgedConfigurationTest}, with the patch removed
 *   <tr>
 *     <td>{@link LogHook}: {@code writeVote}
 *     <td>Replaces the term and vote with an empty file if it cannot write them.
 *     <td>{@code a_failed_write_replaces_the_file_with_an_empty_one}
 *   <tr>
 *     <td>{@code SoloTerms}
 *     <td>Elects the first member without a vote while the second is being added.
 *     <td>{@code ForgedConfigurationTest}, with the patch removed
 *   <tr>
 *     <td>{@link SyncMarkWriter}
 *     <td>Does not record how far the log is synced, and has no callback after a sync.
 *     <td>{@code TornLogTest}, with the patch removed
 *   <tr>
 *     <td>{@link SnapshotConfiguration}
 *     <td>Adopts a snapshot's configuration before the snapshot, and even from a deposed leader.
 *     <td>{@code a_deposed_leader_replaces_the_configuration_with_a_snapshot_chunk}
 *   <tr>
 *     <td>{@link MemberTls}
 *     <td>Cannot use an {@code SSLContext}.
 *     <td>{@code the_tls_configuration_does_not_accept_an_ssl_context}
 *   <tr>
 *     <td>{@link ExpiringTls}
 *     <td>Checks a certificate only during the handshake.
 *     <td>{@code a_connection_outlives_its_certificate}
 * </table>
 *
 * <p>{@link ReplyExecutor} and {@link NoMetrics} fix no defect. They only save CPU time (ADR 0078).
 * Likewise, {@code LogWorker} only shortens shutdown.
 *
 * <p>{@link io.pawl.adapters.ratis.internals.RatisRelease} refuses to start with any other release
 * of Ratis.
 */
@NullMarked
package io.pawl.adapters.ratis.patched;

import io.pawl.adapters.ratis.patched.reflect.LogHook;
import io.pawl.adapters.ratis.patched.reflect.OpenSegment;
import io.pawl.adapters.ratis.patched.reflect.ReplyExecutor;
import io.pawl.adapters.ratis.patched.reflect.Signal;
import io.pawl.adapters.ratis.patched.reflect.SnapshotReload;
import io.pawl.adapters.ratis.patched.reflect.SnapshotStream;
import org.jspecify.annotations.NullMarked;
