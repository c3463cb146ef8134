// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import io.pawl.secrets.features.kv.state.ValueName;
import java.time.Duration;
import java.util.Optional;

/**
 * One read or write as its client saw it, from the first attempt to the last response.
 *
 * @param version what it read or wrote, if it succeeded
 */
record Call(Invocation invocation, Status status, Optional<Version> version, Duration end) {

  /**
   * What the client asked for.
   *
   * @param tag unique. A write stores it as the last word of the plaintext
   * @param expectedVersion the condition of a compare-and-set
   */
  record Invocation(
      String tag,
      Kind kind,
      ValueName name,
      long expectedVersion,
      Credential credential,
      Duration start) {}

  enum Kind {
    GET,
    PUT,
    COMPARE_AND_SET,
    /** Appends a word to the current plaintext. */
    APPEND
  }

  enum Status {
    SUCCEEDED(Event.CALL_SUCCEEDED),
    NOT_FOUND(Event.CALL_NOT_FOUND),
    CONFLICTED(Event.CALL_CONFLICTED),
    DENIED(Event.CALL_DENIED),
    UNAVAILABLE(Event.CALL_UNAVAILABLE),
    /** A write whose retry was refused, while an earlier attempt may take effect at any time. */
    IN_DOUBT(Event.CALL_IN_DOUBT);

    final Event event;

    Status(Event event) {
      this.event = event;
    }
  }

  /**
   * A version of a value.
   *
   * @param tag the tag of the call that wrote this version
   */
  record Version(long number, long revision, String tag) {}

  boolean isWrite() {
    return invocation.kind() != Kind.GET;
  }

  /** Whether this call had certainly taken effect, if at all, before the other one started. */
  boolean precedes(Call other) {
    return status != Status.IN_DOUBT && end.compareTo(other.invocation.start()) < 0;
  }
}
