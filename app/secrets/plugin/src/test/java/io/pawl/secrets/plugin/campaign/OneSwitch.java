// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Once any client has seen the restored state, no member serves the old one. */
public final class OneSwitch implements Workload {
  public static final String MARKER = "/v1/values/marker";
  public static final String RESTORED = "restored";

  private final AtomicLong restoredReads = new AtomicLong();

  @Override
  public void step(MemberClient member) {
    boolean hasSwitched = restoredReads.get() > 0;
    Attempt read = member.attempt("GET", MARKER, "");
    if (read.body().equals(RESTORED)) {
      restoredReads.incrementAndGet();
    } else if (hasSwitched) {
      assertThat(read.isUnavailable())
          .as("%s serves the old state after the new one: %s", member, read)
          .isTrue();
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    for (MemberClient member : members) {
      assertThat(member.sendUntilServed("GET", MARKER, "").body())
          .as("The state of %s", member)
          .isEqualTo(RESTORED);
    }
  }

  @Override
  public long operations() {
    return restoredReads.get();
  }
}
