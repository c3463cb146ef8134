// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import java.util.Optional;

/** How a request ended. Every request ends in one of these three results. */
public sealed interface Result {

  /**
   * The request took effect.
   *
   * @param revision the revision of the state since then
   * @param version the version of the value that the request has changed last; 0 if it changed none
   * @param registration the registry's outcome, if the command was a {@link Command.Register}
   */
  record Done(long revision, long version, Optional<Accepted> registration)
      implements Result, StoredResult {
    public Done(long revision, long version) {
      this(revision, version, Optional.empty());
    }

    public static Done registered(long revision, Accepted outcome) {
      return new Done(revision, 0, Optional.of(outcome));
    }

    @Override
    public Result toResult() {
      return this;
    }
  }

  /** The request changed nothing. The detail is for people, and is never stored. */
  record Refused(Sentinel sentinel, String detail) implements Result {}

  /**
   * The request may take effect or not, because the leader changed or its response was lost. Send
   * it again with the same id, to any member.
   */
  record Unknown() implements Result {}

  /**
   * Returns what the request has changed.
   *
   * @throws Fault the request was refused, or its result is unknown
   */
  default Done orThrow() {
    if (this instanceof Done done) {
      return done;
    }
    throw this instanceof Refused refused
        ? new Fault(refused.sentinel(), refused.detail())
        : new Fault(Sentinel.OUTCOME_UNKNOWN, "No member has answered in time.");
  }
}
