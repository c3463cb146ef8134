// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;

/// Holds a node's current [Lifecycle], and the effects that it has yet to perform. A node calls
/// [#accept] with an event, and then [#step] until the interpreter [is idle][#isIdle]. A simulation
/// can stop after any step, as a crash would.
///
/// Any thread may call [#lifecycle]. The other methods are confined to a single thread.
public final class Interpreter {
  private final Queue<Effect> pending = new ArrayDeque<>();
  private volatile Lifecycle lifecycle;

  /// The first refusal among the transitions that the last event has caused.
  private Optional<Fault> refusal = Optional.empty();

  public Interpreter(Lifecycle initial) {
    this.lifecycle = initial;
  }

  /// The current state, which is entered before the effects of its transition are performed.
  public Lifecycle lifecycle() {
    return lifecycle;
  }

  /// Whether the last event has been handled completely.
  public boolean isIdle() {
    return pending.isEmpty();
  }

  /// Lets the lifecycle decide about an event, and queues the effects of that decision.
  public void accept(Event event) {
    checkState(isIdle(), "The previous event is still being handled.");
    refusal = Optional.empty();
    apply(event);
  }

  /// Performs the next effect. Its result or its failure is the lifecycle's next event.
  ///
  /// @param perform returns the effect's result, if it has one
  public void step(Function<Effect, Optional<Event>> perform) {
    Effect effect = pending.remove();
    try {
      perform.apply(effect).ifPresent(this::apply);
    } catch (RuntimeException e) {
      apply(new Event.Failed(asFault(e)));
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

  /// Makes one transition. Its effects replace any that remain from the previous one.
  private void apply(Event event) {
    Lifecycle.Step step = lifecycle.next(event);
    lifecycle = step.next();
    refusal = refusal.or(step.transition()::refusal);
    pending.clear();
    pending.addAll(step.transition().effects());
  }
}
