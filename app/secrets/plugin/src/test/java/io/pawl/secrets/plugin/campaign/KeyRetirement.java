// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.Purpose;
import java.time.Duration;
import java.util.List;

/** All old keys are retired, as docs/secrets/rotate-keys.md describes. */
public record KeyRetirement(Operator operator) implements Transition {

  @Override
  public void prepare() {
    operator.rotate(Purpose.RAFT);
    operator.rotate(Purpose.STORAGE);
    operator.awaitReencryption();
  }

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(1));
    oldKeys().forEach(key -> operator.run("POST", "/v1/keys/retire?key=" + key.id(), ""));
  }

  private List<KeyApi.Key> oldKeys() {
    return operator.keys().keys().stream().filter(key -> key.state().equals("old")).toList();
  }
}
