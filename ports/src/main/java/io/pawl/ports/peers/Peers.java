// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import io.pawl.domain.key.DekId;
import io.pawl.ports.log.RaftMember;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Contacts other members directly, bypassing the log. Queries work without a leader, and fail
/// within seconds if the member is unreachable.
public interface Peers {

  CompletableFuture<MemberStatus> status(RaftMember member);

  /// Returns the member's state digest at a log index, by which members check that their states
  /// agree. Empty if it has none for that index.
  CompletableFuture<Optional<Long>> digest(RaftMember member, long index);

  /// Makes a member compact its log, and its store if that frees space. It can take minutes.
  CompletableFuture<?> compact(RaftMember member);

  /// Makes a member compact its log and rewrite its store, so that its files hold no keys but the
  /// current ones. This can take minutes.
  CompletableFuture<?> erase(RaftMember member);

  /// Fails unless a member has what [#erase] needs, such as disk space. Changes nothing.
  CompletableFuture<?> checkErasure(RaftMember member);

  /// Asks whether a member's log or snapshot needs a key, or may come to need it. This can take a
  /// minute.
  CompletableFuture<Boolean> needsKey(RaftMember member, DekId key);

  /// The URL of a member's HTTP address.
  String url(RaftMember member);
}
