// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import io.pawl.secrets.server.pipeline.Caller;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** A token or a certificate, and what its issuer knows about when it stops being valid. */
final class Credential {
  private static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

  private final String name;
  private final Caller caller;

  private Duration validUntil = NEVER;
  private Duration invalidFrom = NEVER;
  private long revocationRevision = Long.MAX_VALUE;

  Credential(String name, Caller caller) {
    this.name = name;
    this.caller = caller;
  }

  /** Records that it must be accepted until the first time, and denied from the second. */
  void endsBetween(Duration earliest, Duration latest) {
    validUntil = earliest;
    invalidFrom = latest;
  }

  void revokedIn(long revision) {
    revocationRevision = revision;
  }

  boolean mayBeDeniedAt(Duration time) {
    return time.compareTo(validUntil) >= 0;
  }

  boolean mustBeDeniedAt(Duration time) {
    return time.compareTo(invalidFrom) > 0;
  }

  boolean wasRevokedBefore(long revision) {
    return revocationRevision < revision;
  }

  Caller caller() {
    return caller;
  }

  @Override
  public String toString() {
    return name;
  }
}
