// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// Performs the effects of a [Lifecycle], and feeds their results back to it. A node runs each
/// event to completion. A simulation can stop after any effect.
///
/// Any thread may call [#lifecycle]. The other methods are confined to one.
public final class Interpreter {
  private final Platform platform;
  private final Queue<Effect> pending = new ArrayDeque<>();
  private volatile Lifecycle lifecycle;
  private Optional<Fault> refusal = Optional.empty();

  public Interpreter(Lifecycle initial, Platform platform) {
    this.lifecycle = initial;
    this.platform = platform;
  }

  /// The current state, which is entered before the effects of its transition are performed.
  public Lifecycle lifecycle() {
    return lifecycle;
  }

  /// Whether the last event has been handled completely.
  public boolean isIdle() {
    return pending.isEmpty();
  }

  /// Starts to handle an event.
  public void accept(Event event) {
    checkState(isIdle(), "The previous event is still being handled.");
    refusal = Optional.empty();
    apply(event);
  }

  /// Performs the next effect.
  public void step() {
    Effect effect = pending.remove();
    try {
      perform(effect);
    } catch (RuntimeException e) {
      apply(new Event.Failed(asFault(e)));
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Allocate(var cluster) -> apply(new Event.Prepared(platform.allocate(cluster)));
      case Effect.Replay(var member, var request) -> {
        Platform.Rebuilt rebuilt = platform.replay(member, request.mode());
        apply(new Event.Replayed(rebuilt, platform.summarize(member)));
      }
      case Effect.Start(var member) -> {
        platform.start(member);
        apply(new Event.Started());
      }
      case Effect.Inspect(var member) ->
          apply(new Event.Inspected(platform.summarize(member), platform.canRebuildStore(member)));
      case Effect.RequestPromise(var peer, var cluster) ->
          apply(new Event.Promised(platform.requestPromise(peer, cluster)));
      case Effect.Stop() -> platform.stop();
      case Effect.WriteManifest(var member) -> platform.writeManifest(member);
      case Effect.Discard(var member) -> platform.discard(member);
      case Effect.DisownAllExcept(var members) -> platform.disownAllExcept(members);
      case Effect.CleanUp() -> platform.cleanUp();
      case Effect.QuarantineStore(var member) -> platform.quarantineStore(member);
      case Effect.Log(var level, var message) -> platform.log(level, message);
    }
  }

  /// Returns why the last event was refused, or why the node has halted.
  Optional<Fault> refusal() {
    return lifecycle.state() instanceof NodeState.Halted halted
        ? Optional.of(halted.reason())
        : refusal;
  }

  /// Throws the [#refusal]. A bug is thrown unwrapped, so that it is reported as one.
  public void throwIfRefused() {
    Optional<Fault> fault = refusal();
    if (fault.isPresent()) {
      boolean isBug = fault.get().sentinel() == CoreError.INTERNAL_ERROR;
      throw isBug && fault.get().getCause() instanceof RuntimeException bug ? bug : fault.get();
    }
  }

  /// Returns a fault as it is. Anything else is a bug.
  private static Fault asFault(Throwable failure) {
    return failure instanceof Fault fault
        ? fault
        : new Fault(CoreError.INTERNAL_ERROR, failure.toString(), failure);
  }

  private void apply(Event event) {
    Lifecycle.Step step = lifecycle.next(event);
    lifecycle = step.next();
    refusal = refusal.or(step.transition()::refusal);
    pending.clear();
    pending.addAll(step.transition().effects());
  }
}
