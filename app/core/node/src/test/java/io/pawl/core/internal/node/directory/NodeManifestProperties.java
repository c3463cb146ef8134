// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class NodeManifestProperties {
  private static final MemberIdentity MEMBER =
      MemberIdentity.of("n1-0000abcd", new ClusterId(1, 10), false, "n1:7001", "1 at 2");
  private static final Bytes MANIFEST = NodeManifest.encode(MEMBER);

  private static final String JSON =
      "{\"id\":\"n1-0000abcd\",\"cluster\":\"0000000000000001000000000000000a\","
          + "\"bootstrapper\":false,\"accepted\":false,\"listen\":\"n1:7001\","
          + "\"fingerprint\":\"1 at 2\"";

  @Property(generation = GenerationMode.EXHAUSTIVE)
  void every_flipped_bit_is_detected(@ForAll("bits") int bit) {
    byte[] damaged = MANIFEST.toArray();
    damaged[bit / 8] ^= (byte) (1 << bit % 8);

    assertThatThrownBy(() -> NodeManifest.decode(Bytes.wrap(damaged))).isInstanceOf(Fault.class);
  }

  @Provide
  Arbitrary<Integer> bits() {
    return Arbitraries.of(IntStream.range(0, 8 * MANIFEST.length()).boxed().toList());
  }

  @Example
  void a_manifest_is_read_only_with_its_checksum() {
    assertThat(NodeManifest.decode(withChecksum(JSON + "}"))).isEqualTo(MEMBER);
    assertThatThrownBy(() -> NodeManifest.decode(Bytes.utf8(JSON + "}"))).isInstanceOf(Fault.class);
  }

  @Example
  void a_promise_keeps_its_format() {
    String fenced = JSON + ",\"fence\":{\"recoverers\":[\"n2\"],\"complete_log\":true}}";
    Bytes manifest = withChecksum(fenced);

    assertThat(NodeManifest.encode(NodeManifest.decode(manifest))).isEqualTo(manifest);
  }

  private static Bytes withChecksum(String json) {
    int checksum = Hashing.crc32c().hashString(json, StandardCharsets.UTF_8).asInt();
    return Bytes.utf8("%s\n%08x\n".formatted(json, checksum));
  }
}
