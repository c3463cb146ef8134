// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.relay.RelayProtocol.RelayRequest;
import io.pawl.checks.fuzz.Errors;
import io.pawl.checks.fuzz.FuzzTarget;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Result;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The messages that members exchange with the leader. Whatever decodes must round-trip.
public final class RelayTarget implements FuzzTarget {

  @Override
  public List<Bytes> seeds() {
    Bytes join =
        RelayProtocol.encodeApplicant(
            new Applicant(
                new RaftMember("n2-2", "n2:7001", "n2:8001"), ClusterVersion.INITIAL, true));
    List<Bytes> seeds = new ArrayList<>();
    seeds.add(new RelayRequest(TestStates.CLUSTER, "n1-1", "n2-2", join).encode());
    seeds.add(RelayProtocol.refusal(new Fault(LogError.NO_LEADER, "")));
    for (GoldenHistory.Step step : GoldenHistory.allSteps()) {
      seeds.add(RelayProtocol.response(RelayProtocol.encodeResults(step.results())));
    }
    return seeds;
  }

  @Override
  public void test(Bytes input) {
    decode(input, RelayRequest::read, RelayRequest::encode)
        .ifPresent(request ->
            decode(
                request.arguments(), RelayProtocol::readApplicant, RelayProtocol::encodeApplicant));
    try {
      List<Result> results =
          RelayProtocol.valueOf(input, in -> in.listToEnd(RelayProtocol::readResult));
      assertThat(RelayProtocol.response(RelayProtocol.encodeResults(results))).isEqualTo(input);
    } catch (Fault refusal) {
      assertThat(refusal.sentinel()).isNotNull();
    } catch (IllegalStateException malformed) {
      assertThat(malformed).hasMessageEndingWith(".");
    }
  }

  private static <T> Optional<T> decode(
      Bytes bytes, Function<ByteReader, T> decoder, Function<T, Bytes> encoder) {
    Optional<T> decoded =
        Errors.unlessRejected(Decoded.parse(bytes, CoreError.INPUT_MALFORMED, decoder));
    decoded.map(encoder).ifPresent(encoded -> assertThat(encoded).isEqualTo(bytes));
    return decoded;
  }
}
