// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Operator;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Clients encrypt under one transit key. No nonce repeats under a key, even ignoring the salts that
 * would hide it, and the ciphertexts still decrypt.
 */
public final class UniqueNonces implements Workload {
  /** The path of the transit key. */
  public static final String KEY = "/v1/nonces/keys/key";

  private static final int BATCH_SIZE = 10;
  private static final Pattern CIPHERTEXT = Pattern.compile("vault:v\\d+:([^\"]+)");
  private static final String PLAINTEXT =
      Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));
  private static final String BATCH =
      Json.write(
          Map.of("batch_input", Collections.nCopies(BATCH_SIZE, Map.of("plaintext", PLAINTEXT))));

  private final Multiset<Use> uses = ConcurrentHashMultiset.create();
  private final Map<DekId, String> samples = new ConcurrentHashMap<>();

  private record Use(DekId key, Nonce nonce) {}

  public UniqueNonces(Operator operator) {
    operator.run("POST", "/v1/sys/mounts/nonces", Json.write(Map.of("type", "transit")));
    operator.run("POST", KEY, "");
  }

  @Override
  public void step(MemberClient member) {
    Attempt response = member.attempt("POST", "/v1/nonces/encrypt/key", BATCH);
    if (!response.isUnavailable()) {
      assertThat(response.status()).as("Encrypting: %s", response).isEqualTo(200);
      record(response.body());
    }
  }

  /** Records the ciphertexts in the body of a response. */
  private void record(String body) {
    for (MatchResult ciphertext : CIPHERTEXT.matcher(body).results().toList()) {
      Bytes bytes = Bytes.wrap(Base64.getDecoder().decode(ciphertext.group(1)));
      Envelope envelope = Envelope.decode(bytes).orElseThrow();
      uses.add(new Use(envelope.dek(), envelope.nonce()));
      samples.put(envelope.dek(), ciphertext.group());
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    assertThat(uses.entrySet())
        .as("Nonces that were used more than once")
        .filteredOn(use -> use.getCount() > 1)
        .isEmpty();
    for (MemberClient member : members) {
      for (String ciphertext : samples.values()) {
        String request = Json.write(Map.of("ciphertext", ciphertext));
        assertThat(member.sendUntilServed("POST", "/v1/nonces/decrypt/key", request).body())
            .as("Decrypting %s on %s", ciphertext, member)
            .contains(PLAINTEXT);
      }
    }
  }

  @Override
  public long operations() {
    return uses.size() / BATCH_SIZE;
  }
}
