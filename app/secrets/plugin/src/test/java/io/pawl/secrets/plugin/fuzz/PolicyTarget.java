// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.http.vault.PolicyParser;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.List;
import java.util.stream.Stream;

/** The sources of policies. Every member must be able to decode one that has been accepted. */
final class PolicyTarget implements FuzzTarget {
  @Override
  public List<Bytes> seeds() {
    return Stream.of(
            Policy.DEFAULT.source(),
            "name = \"x\" # a\n/* b */ path \"/a/+/\\u00e9*\" { policy = \"write\", comment = \"c\" }",
            "{\"path\": [{\"a/*\": {\"capabilities\": [\"read\", \"deny\"]}}]}",
            "path \"a\" { allowed_parameters = {} }")
        .map(Bytes::utf8)
        .toList();
  }

  @Override
  public void test(Bytes input) {
    Errors.unlessRejected(() -> parse(new String(input.toArray(), UTF_8)))
        .map(PolicyChange.Put::new)
        .ifPresent(
            command ->
                assertThat(Features.CATALOG.decodeCommand(command.encode()).orElseThrow())
                    .isEqualTo(command));
  }

  /** Reports malformed input as the pipeline does. */
  private static Policy parse(String source) {
    try {
      return PolicyParser.parse(new PolicyName("fuzzed"), source);
    } catch (IllegalArgumentException e) {
      throw new Fault(CoreError.INPUT_MALFORMED, String.valueOf(e.getMessage()), e);
    }
  }
}
