// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.checks.fuzz.EntryTarget.Outcome;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.transcript.GoldenHistory.Step;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Log entries that consist of well-formed claims, with the checks of [EntryTarget].
///
/// That target rarely changes the number of ranges in a claim, because the count, the ranges and
/// the length of the command would all have to change together. Here, any eight bytes are a claim:
///
/// ```
/// id u8 | node u8 | turn_millis u32 | reads u8 | writes u8
/// ```
///
/// Each bit of `reads` and `writes` selects a key. Claims therefore often conflict, or share an id
/// or a node.
final class ClaimTarget implements FuzzTarget {
  private static final int CLAIM_BYTES = 8;
  private static final int MAX_CLAIMS = 16;

  /// Provides a state that accepts claims.
  private final Step step =
      GoldenHistory.allSteps().stream()
          .filter(it -> it.accepted().stream().anyMatch(Claim.class::isInstance))
          .findFirst()
          .orElseThrow();

  /// Two nodes claim a turn of one second, in which each reads and writes the same key.
  @Override
  public List<Bytes> seeds() {
    return List.of(Bytes.ofHex("0101000003e80101" + "0202000003e80101"));
  }

  @Override
  public void test(Bytes input) {
    ByteBuffer in = ByteBuffer.wrap(input.prefix(MAX_CLAIMS * CLAIM_BYTES).toArray());
    long seenRevision = step.entry().get(0).id().seenRevision();
    List<Proposal> entry = new ArrayList<>();
    while (in.remaining() >= CLAIM_BYTES) {
      // No request of a golden history has such an id, so the claim is not taken for a retry.
      RequestId id = new RequestId(seenRevision, Long.MAX_VALUE, entry.size());
      entry.add(new Proposal(id, readClaim(in)));
    }
    if (entry.isEmpty()) {
      return;
    }

    Outcome outcome = EntryTarget.run(step.before(), Proposal.encode(entry)).orElseThrow();

    assertThat(outcome.step().accepted()).as("The accepted claims").hasSameSizeAs(entry);
  }

  private static Claim readClaim(ByteBuffer in) {
    return new Claim(
        in.get(), in.get(), Integer.toUnsignedLong(in.getInt()), keys(in.get()), keys(in.get()));
  }

  private static Footprint keys(byte bits) {
    return Footprint.of(
        IntStream.range(0, Byte.SIZE)
            .filter(bit -> (bits & (1 << bit)) != 0)
            .mapToObj(
                bit -> ApplicationRows.prefixOf("t").concat(Bytes.utf8(Integer.toString(bit))))
            .map(Footprint::rangeOf));
  }
}
