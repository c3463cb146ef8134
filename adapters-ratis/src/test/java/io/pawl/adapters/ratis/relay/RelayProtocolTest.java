// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A refusal crosses the wire as the name of its sentinel, which the follower must resolve. */
class RelayProtocolTest {
  private enum PrinterError implements Sentinel {
    OUT_OF_PAPER;

    @Override
    public Definition definition() {
      return new Definition(Kind.CONFLICT, "The tray is empty.", "Add paper.");
    }
  }

  private static final class PrinterSlice implements Slice {
    @Override
    public void declare(Schema schema) {
      schema.refusals(
          () -> new RefusalCode.Format(RefusalCode.code(200), PrinterError.OUT_OF_PAPER, ""));
    }
  }

  @Test
  void a_follower_knows_the_errors_of_its_slices_the_core_and_the_ports() {
    Catalog catalog = new Catalog(List.of(new PrinterSlice()));

    for (Sentinel error :
        List.<Sentinel>of(
            PrinterError.OUT_OF_PAPER,
            CoreError.AUTHORIZATION_STALE,
            LogError.NO_LEADER,
            StoreError.DISK_SPACE_LOW,
            KekError.KEK_UNAVAILABLE)) {
      assertThat(relay(error, catalog)).isEqualTo(new Result.Refused(error, "Detail."));
    }
  }

  @Test
  void any_other_error_is_a_malformed_response() {
    assertThatThrownBy(() -> relay(PrinterError.OUT_OF_PAPER, new Catalog(List.of())))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("Unknown sentinel OUT_OF_PAPER");
  }

  private static Result relay(Sentinel error, Catalog catalog) {
    Bytes results = RelayProtocol.encode(List.of(new Result.Refused(error, "Detail.")));
    RelayProtocol follower = new RelayProtocol(catalog);
    return follower.valueOf(RelayProtocol.response(results), follower::readResult);
  }
}
