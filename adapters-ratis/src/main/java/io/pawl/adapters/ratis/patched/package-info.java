// SPDX-License-Identifier: Apache-2.0
/**
 * Workarounds for defects and missing features in Ratis 3.3.0. {@link PatchedRpc} installs them,
 * except for {@link LogHook}.
 *
 * <p>{@code StockRatisTest} reproduces each defect without the patches. After upgrading Ratis, run
 * it with {@code -Pfaults}: each failure names a patch that may no longer be needed.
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
 *     <td>{@link ResendingAppender.Signal}
 *     <td>The appender can miss a wakeup.
 *     <td>{@code a_signal_sent_just_before_the_appender_waits_is_lost}
 *   <tr>
 *     <td>{@link SnapshotRequests}
 *     <td>Retains acknowledged snapshot chunks until their timeout expires.
 *     <td>{@code a_snapshot_chunk_stays_in_memory_after_it_is_acknowledged}
 *   <tr>
 *     <td>{@link ReplicationSource}
 *     <td>Resends a corrupt snapshot, or rereads a corrupt segment, forever.
 *     <td>{@code CorruptionTest}, with the patch removed
 *   <tr>
 *     <td>{@link SnapshotReload}
 *     <td>Never loads a snapshot that is installed while the previous one is being loaded.
 *     <td>{@code SnapshotReloadTest}, with the patch removed
 *   <tr>
 *     <td>{@link Reconnector}
 *     <td>Keeps using a dead connection to a peer that has a new IP address.
 *     <td>{@code ReconnectTest}, with the patch removed
 *   <tr>
 *     <td>{@link ReadConfirmation}, {@link Leadership}
 *     <td>Confirms leadership once per commit index rather than once per read.
 *     <td>{@code a_partitioned_leader_serves_linearizable_reads}
 *   <tr>
 *     <td>{@link ObservedLeaderState}: {@code checkHealth}
 *     <td>A dead joining node blocks membership changes under load.
 *     <td>{@code adding_a_dead_node_does_not_time_out_while_the_leader_is_busy}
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
 *     <td>{@link MemberTls}
 *     <td>Cannot use an {@code SSLContext}.
 *     <td>{@code the_tls_configuration_does_not_accept_an_ssl_context}
 *   <tr>
 *     <td>{@link ExpiringTls}
 *     <td>Checks a certificate only during the handshake.
 *     <td>{@code a_connection_outlives_its_certificate}
 * </table>
 *
 * <p>Patches that select a method by name do so through {@link Interceptor}, which fails at startup
 * if the method is missing. {@link LogHook} fails at startup too, and {@link OpenSegment} when it
 * is used.
 */
@NullMarked
package io.pawl.adapters.ratis.patched;

import org.jspecify.annotations.NullMarked;
