// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Operator;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import io.pawl.secrets.plugin.campaign.CounterHistory.Outcome;
import java.util.List;

/** Clients read one counter and increment it with compare-and-set. The history is linearizable. */
public final class Linearizability implements Workload {
  private static final String COUNTER = "/v1/values/counter";

  private final CounterHistory history = new CounterHistory();

  public Linearizability(Operator operator) {
    operator.run("PUT", COUNTER, "0");
  }

  @Override
  public void step(MemberClient member) {
    long start = System.nanoTime();
    Attempt read = member.attempt("GET", COUNTER, "");
    if (!read.isUnavailable()) {
      increment(member, recordRead(read, start), read.header("ETag"));
    }
  }

  @CanIgnoreReturnValue
  private long recordRead(Attempt read, long start) {
    assertThat(read.status()).as("Reading the counter: %s", read).isEqualTo(200);
    long value = Long.parseLong(read.body());
    history.add(Outcome.READ, value, start, System.nanoTime());
    return value;
  }

  private void increment(MemberClient member, long value, String etag) {
    long start = System.nanoTime();
    Attempt write = member.attempt("PUT", COUNTER, Long.toString(value + 1), "If-Match", etag);
    long end = System.nanoTime();
    if (write.isSuccess()) {
      history.add(Outcome.WRITTEN, value + 1, start, end);
    } else if (write.status() == 412) {
      history.add(Outcome.CAS_FAILED, value, start, end);
    } else {
      history.add(Outcome.UNKNOWN, value + 1, start, end);
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    for (MemberClient member : members) {
      long start = System.nanoTime();
      recordRead(member.sendUntilServed("GET", COUNTER, ""), start);
    }
    assertThat(history.findViolation()).as("A violation of linearizability").isEmpty();
  }

  @Override
  public long operations() {
    return history.completed();
  }
}
