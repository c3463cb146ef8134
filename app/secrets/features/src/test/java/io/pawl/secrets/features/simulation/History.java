// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.features.simulation.Call.Invocation;
import io.pawl.secrets.features.simulation.Call.Kind;
import io.pawl.secrets.features.simulation.Call.Status;
import io.pawl.secrets.features.simulation.Call.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All calls on one value, and the versions that they left behind.
 *
 * <p>Linearizability is compositional, so each value is checked on its own. The check needs no
 * search: every write has a unique tag, and the version numbers give the only possible order.
 *
 * @param stored oldest first
 */
record History(List<Call> calls, List<Stored> stored) {

  /** A version, as a read returns it. */
  record Stored(Version version, String plaintext) {
    static Stored of(ValueReads.Value value) {
      ValueVersion version = value.version();
      String plaintext = value.plaintext().flatMap(Bytes::decodeUtf8).orElseThrow();
      String tag = plaintext.substring(plaintext.lastIndexOf(' ') + 1);
      return new Stored(new Version(version.number(), version.revision(), tag), plaintext);
    }
  }

  /**
   * Where a call fits in the order of versions. The write of version n is at 2n, and calls that
   * observe version n are at 2n + 1.
   */
  private record Position(long earliest, long latest) {
    static final Position ANYWHERE = new Position(0, Long.MAX_VALUE);

    static Position writing(long version) {
      return new Position(2 * version, 2 * version);
    }

    static Position observing(long version) {
      return new Position(2 * version + 1, 2 * version + 1);
    }

    static Position observingAtLeast(long version) {
      return new Position(2 * version + 1, Long.MAX_VALUE);
    }
  }

  /** An acknowledged write is stored once, a failed one never, and one in doubt at most once. */
  void checkExactlyOnce() {
    for (Call write : calls.stream().filter(Call::isWrite).toList()) {
      List<Version> effects = effectsOf(write);
      if (write.status() == Status.IN_DOUBT) {
        assertThat(effects).as("Versions written by %s", write).hasSizeLessThanOrEqualTo(1);
      } else {
        assertThat(effects)
            .as("Versions written by %s", write)
            .isEqualTo(write.version().stream().toList());
      }
    }
  }

  /** The order of versions explains every response, and agrees with real time. */
  void checkLinearizability() {
    calls.forEach(this::checkResponse);
    List<Position> positions = calls.stream().map(this::positionOf).toList();
    for (int i = 0; i < calls.size(); i++) {
      for (int j = 0; j < calls.size(); j++) {
        if (calls.get(i).precedes(calls.get(j))
            && positions.get(i).earliest() > positions.get(j).latest()) {
          throw new AssertionError(
              "Not linearizable: the second call started after the first ended, but is ordered before it.%n%s%n%s"
                  .formatted(calls.get(i), calls.get(j)));
        }
      }
    }
  }

  /** Checks a call against the sequential specification of a versioned register. */
  private void checkResponse(Call call) {
    Invocation invocation = call.invocation();
    if (call.status() == Status.CONFLICTED) {
      // Some client had already seen the expected version, so only a newer one can conflict.
      assertThat(invocation.kind()).as("Conflict of %s", call).isEqualTo(Kind.COMPARE_AND_SET);
      assertThat(stored)
          .as("Conflict of %s", call)
          .hasSizeGreaterThan((int) invocation.expectedVersion());
    }
    Optional<Version> version = versionOf(call);
    if (version.isEmpty()) {
      return;
    }
    long number = version.get().number();
    assertThat(at(number).version()).as("Version of %s", call).isEqualTo(version.get());
    if (invocation.kind() == Kind.COMPARE_AND_SET) {
      assertThat(number).as("Version of %s", call).isEqualTo(invocation.expectedVersion() + 1);
    } else if (invocation.kind() == Kind.APPEND) {
      assertThat(at(number).plaintext())
          .as("Plaintext after %s", call)
          .isEqualTo(at(number - 1).plaintext() + " " + invocation.tag());
    }
  }

  private Position positionOf(Call call) {
    Optional<Long> number = versionOf(call).map(Version::number);
    return switch (call.status()) {
      case SUCCEEDED, IN_DOUBT ->
          number
              .map(call.isWrite() ? Position::writing : Position::observing)
              .orElse(Position.ANYWHERE);
      case NOT_FOUND -> Position.observing(0);
      case CONFLICTED -> Position.observingAtLeast(call.invocation().expectedVersion() + 1);
      case DENIED, UNAVAILABLE -> Position.ANYWHERE;
    };
  }

  /**
   * A credential works on every member from the moment it is issued, and on none from the moment it
   * is revoked. Even a call that is already under way neither writes after the revocation, nor
   * reads what was written after it.
   */
  void checkRevocation() {
    for (Call call : calls) {
      Credential credential = call.invocation().credential();
      if (call.status() == Status.DENIED && !credential.mayBeDeniedAt(call.end())) {
        throw new AssertionError("A valid credential was denied: " + call);
      }
      Optional<Version> version = versionOf(call);
      boolean wasServed =
          version.isPresent()
              || call.status() == Status.NOT_FOUND
              || call.status() == Status.CONFLICTED;
      if ((wasServed && credential.mustBeDeniedAt(call.invocation().start()))
          || version.map(Version::revision).filter(credential::wasRevokedBefore).isPresent()) {
        throw new AssertionError("A revoked or expired credential was accepted: " + call);
      }
    }
  }

  /** The writes that took effect without their clients finding out. */
  Stream<Call> appliedInDoubt() {
    return calls.stream()
        .filter(call -> call.status() == Status.IN_DOUBT && versionOf(call).isPresent());
  }

  /** What a call read or wrote, whether or not its client found out. */
  private Optional<Version> versionOf(Call call) {
    return call.version().or(() -> effectsOf(call).stream().findFirst());
  }

  private List<Version> effectsOf(Call call) {
    return stored.stream()
        .map(Stored::version)
        .filter(version -> version.tag().equals(call.invocation().tag()))
        .toList();
  }

  private Stored at(long number) {
    return stored.get(Math.toIntExact(number - 1));
  }
}
