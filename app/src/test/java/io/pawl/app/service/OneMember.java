// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import io.pawl.app.replica.StoreApplier;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.ports.Member;
import io.pawl.ports.ReplicatedLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A cluster of one member, which applies each request at once. */
public record OneMember(StoreApplier applier) implements ReplicatedLog {
  public static final Member SELF = new Member("n1-1", "127.0.0.1:1", "127.0.0.1:2");

  @Override
  public CompletableFuture<Result> propose(Proposal request) {
    LogPosition next = new LogPosition(1, applier.applied().index() + 1);
    return CompletableFuture.completedFuture(applier.apply(next, List.of(request)).get(0));
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public Optional<Member> leader() {
    return Optional.of(SELF);
  }

  @Override
  public List<Member> members() {
    return List.of(SELF);
  }

  @Override
  public CompletableFuture<Long> join(Member node, boolean wasMember) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> remove(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status status() {
    long index = applier.applied().index();
    return new Status("leader", 1, index, index, index);
  }

  @Override
  public CompletableFuture<LogPosition> takeSnapshot() {
    return CompletableFuture.completedFuture(applier.writeSnapshot(Path.of("snapshot")));
  }

  @Override
  public void close() {}
}
