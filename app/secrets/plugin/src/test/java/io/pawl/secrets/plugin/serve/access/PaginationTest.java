// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class PaginationTest {
  private static final int PRINCIPALS = StatePage.MAX_ITEMS + 50;
  private static final String POLICY = Rule.of("secret/data/shared/*", Capability.READ).toString();

  @Test
  void the_client_reads_every_page_of_tokens_rules_and_writers(@TempDir Path directory) {
    try (TestNode node = new TestNode(directory).start();
        PawlClient pawl = node.http().pawlClient()) {
      DekId key = new DekId(pawl.rotateKey(Purpose.STORAGE).key());
      Set<String> slots =
          new HashSet<>(Lists.transform(pawl.cluster().writers(key), KeyApi.Writer::slot));
      for (int i = 0; i < PRINCIPALS; i++) {
        NodeName name = new NodeName("app-" + i);
        NodeId id = NodeId.of(name);
        // With a policy the application exists, which spares each token a search for lookalikes.
        pawl.vaultApi().write("sys/policy/principal:" + name.value(), Map.of("policy", POLICY));
        var unused = pawl.access().createToken(name.value(), false, Optional.empty());
        if (slots.add(id.slot().toString())) {
          var epoch = new KeyApi.RegisterRequest(key.value(), 0, "1".repeat(32));
          assertThat(pawl.cluster().registerWriter(name.value(), epoch).outcome())
              .isEqualTo("inserted");
        }
      }

      assertThat(pawl.access().tokens()).hasSize(PRINCIPALS).doesNotHaveDuplicates();
      assertThat(pawl.access().principals()).hasSize(PRINCIPALS).doesNotHaveDuplicates();
      assertThat(pawl.cluster().writers(key))
          .map(KeyApi.Writer::slot)
          .isEqualTo(slots.stream().sorted().toList());
      for (String first : Set.of("/v1/tokens", "/v1/access", "/v1/writers?key=" + key)) {
        assertThat(node.http().get(first).body()).contains("\"next\"");
      }
    }
  }
}
