// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ForecastTest {
  @Test
  void a_proposal_that_does_not_fit_in_the_forecast_waits_for_those_in_flight() {
    InMemoryMachine machine = new InMemoryMachine(new Catalog(List.of()));
    Bytes row = Bytes.wrap(new byte[WriteLimits.MAX_TOTAL_BYTES / 100]);
    Command large = new Edit(tx -> IntStream.range(0, 60).forEach(n -> tx.put(Rows.u64(n), row)));
    Proposal first = new Proposal(new RequestId(0, 7, 1), large);
    Proposal second = new Proposal(new RequestId(0, 7, 2), large);
    Forecast forecast = new Forecast();

    assertThat(forecast.addIf(state -> true, first, machine.view())).isTrue();
    assertThat(forecast.addIf(state -> true, second, machine.view())).isFalse();

    machine.apply(List.of(first));
    assertThat(forecast.addIf(state -> true, second, machine.view())).isTrue();
  }
}
