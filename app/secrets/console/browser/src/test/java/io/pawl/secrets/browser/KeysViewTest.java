// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class KeysViewTest extends ConsoleTest {
  @Test
  void the_registry_shows_the_slots_and_epochs_of_the_chosen_key() throws IOException {
    long old = operator.keys().active(Purpose.RAFT).orElseThrow();
    var unused = operator.rotateKey(Purpose.RAFT);
    operator.put("secret/a", "x").orThrow();
    long key = operator.keys().active(Purpose.STORAGE).orElseThrow();
    register("batch", key, 3);
    register("batch", key, 41);
    NodeId member = NodeId.of(new NodeName("n1"));
    NodeId other = NodeId.of(new NodeName("batch"));

    signIn("keys");

    browser.awaitText(
        old + " raft old",
        "pawl keys retire " + old,
        "n1 " + member.slot(),
        "%s %s".formatted(other, other.slot()),
        "65,494");
    assertThat(browser.texts(".epochs .current")).containsExactlyInAnyOrder("0", "41");
    browser.review("keys");

    browser.click(Long.toString(old));
    browser.awaitText("Writer registry of raft key " + old, "1 in total");
  }

  private static void register(String writer, long key, int epoch) {
    post("writers/" + writer, Map.of("key", key, "epoch", epoch, "incarnation", "1".repeat(32)));
  }
}
