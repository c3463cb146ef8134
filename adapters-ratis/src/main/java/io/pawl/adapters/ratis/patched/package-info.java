// SPDX-License-Identifier: Apache-2.0
/**
 * Workarounds for defects and missing features in Ratis 3.3.0. {@link PatchedRpc} installs them,
 * except for {@link LogHook}, {@link SyncMarkWriter}, {@link ReplyExecutor}, {@link NoMetrics},
 * {@code MonotonicTimer} and the updater's {@link Signal}.
 *
 * <p>The defects are described in docs/design/ratis-defects.md. The tests that are annotated with
 * {@code Justifies} reproduce them, and the missing features, in unpatched Ratis. After upgrading
 * Ratis, run them with {@code -Pfaults}: each failure names a patch that may no longer be needed.
 *
 * <p>The following patches have no such test. To check one, remove it and run the test beside it:
 *
 * <ul>
 *   <li>{@link LogHook} authenticates configuration entries: {@code ForgedConfigurationTest}
 *   <li>{@link LogHook} commits only synced entries: {@code UnsyncedCommitTest}
 *   <li>{@code VoteTimeout} lets slow disks elect a leader: {@code SlowElectionTest}
 *   <li>{@code SoloTerms} restricts elections without a vote: {@code SoloTermsTest}
 *   <li>{@code SnapshotConfiguration} discards a log that a snapshot contradicts: {@code
 *       LogChainTest}
 *   <li>{@link SyncMarkWriter} records how far the log is synced: {@code TornLogTest}
 *   <li>{@link ReplicationSource} stops resending a corrupt file: {@code CorruptionTest}
 *   <li>{@code AppendWindow} keeps a slow link from stopping replication: {@code SlowLinkTest}
 *   <li>{@code FailedUpdater} ends a shutdown during which an entry fails: {@code RatisLogTest}
 * </ul>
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
import io.pawl.adapters.ratis.patched.reflect.ReplyExecutor;
import io.pawl.adapters.ratis.patched.reflect.Signal;
import org.jspecify.annotations.NullMarked;
