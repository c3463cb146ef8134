// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static java.math.RoundingMode.CEILING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import com.google.common.math.LongMath;
import com.google.common.util.concurrent.RateLimiter;
import io.pawl.core.harness.Background;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.Login;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One short-lived application after another on each member. Each connects, logs in, and overwrites
 * the same values while it watches them, so the amount of live data is constant.
 */
final class SoakLoad implements AutoCloseable {
  private static final int WRITES_PER_SECOND_AND_MEMBER = 20;
  private static final int VALUES_PER_MEMBER = 20;
  private static final int VALUE_LENGTH = 2048;
  private static final int MISSING_NAME_LENGTH = 400;
  private static final int FILLING_THREADS = 64;

  /** Enough requests that leaking 100 bytes with each exceeds a {@link Footprint}'s allowance. */
  private static final int READS_PER_WRITE = 10;

  /** Enough principals that none exhausts its share of the audit log. */
  private static final int ROLES = 256;

  private static final String POLICY =
      "path \"secret/*\" { capabilities = [\"create\", \"read\", \"update\", \"list\"] }";

  /** Each role on each member. */
  private final List<ClientSettings> applications = new ArrayList<>();

  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final Map<String, String> latest = new ConcurrentHashMap<>();
  private final LongAdder logins = new LongAdder();
  private volatile boolean closed;

  SoakLoad(TestCluster cluster, PawlClient operator) {
    List<Login> roles = createRoles(operator.vaultApi());
    for (int i = 0; i < cluster.size(); i++) {
      ClientSettings member =
          ClientSettings.of(cluster.member(i).url(), cluster.memberCa().file())
              .withTimeout(Deadline.TIMEOUT);
      List<ClientSettings> ofMember = roles.stream().map(member::withLogin).toList();
      applications.addAll(ofMember);
      String prefix = "secret/" + cluster.node(i).name + "/";
      clients.add(Background.run(prefix, () -> run(Iterators.cycle(ofMember), prefix)));
    }
  }

  private static List<Login> createRoles(VaultApiClient vault) {
    vault.write("sys/policies/acl/soak", Map.of("policy", POLICY));
    vault.write("sys/auth/approle", Map.of("type", "approle"));
    return IntStream.range(0, ROLES)
        .mapToObj(i -> createRole(vault, "auth/approle/role/soak-" + i))
        .toList();
  }

  private static Login createRole(VaultApiClient vault, String path) {
    vault.write(path, Map.of("token_policies", "soak", "token_ttl", "1m"));
    return Login.appRole(
        vault.read(path + "/role-id").orElseThrow().string("role_id"),
        vault.write(path + "/secret-id", Map.of()).string("secret_id"));
  }

  /**
   * Writes as fast as possible until the retained changes are at their limit. Until then, the state
   * grows by design, which would go on for hours at the normal pace and hide a leak.
   */
  void fillHistory() {
    long writes = LongMath.divide(ChangeTable.RETENTION, applications.size(), CEILING);
    Background.forEach(
        IntStream.range(0, FILLING_THREADS).boxed().toList(),
        thread -> {
          for (int i = thread; i < applications.size(); i += FILLING_THREADS) {
            fill(applications.get(i), "secret/f/" + thread, writes);
          }
        });
  }

  private static void fill(ClientSettings application, String name, long writes) {
    try (PawlClient client = PawlClient.connect(application)) {
      for (long i = 0; i < writes; i++) {
        client.put(name, randomText(VALUE_LENGTH));
      }
    }
  }

  private void run(Iterator<ClientSettings> turns, String prefix) {
    RateLimiter pace = RateLimiter.create(WRITES_PER_SECOND_AND_MEMBER);
    while (!closed) {
      try (PawlClient client = PawlClient.connect(turns.next());
          Stream<PawlClient.Event> watch = client.watch(prefix)) {
        Iterator<PawlClient.Event> events = watch.iterator();
        for (int i = 0; i < VALUES_PER_MEMBER; i++) {
          pace.acquire();
          overwrite(client, prefix + i);
          assertThat(events.next().name()).isEqualTo(prefix + i);
          // A random name compresses poorly, so the audit log keeps turning over.
          assertThat(client.get("secret/" + randomText(MISSING_NAME_LENGTH))).isEmpty();
        }
      }
      logins.increment();
    }
  }

  private void overwrite(PawlClient client, String name) {
    String content = randomText(VALUE_LENGTH);
    client.put(name, content);
    latest.put(name, content);
    for (int i = 0; i < READS_PER_WRITE; i++) {
      assertThat(client.get(name).orElseThrow().text()).isEqualTo(content);
    }
  }

  private static String randomText(int length) {
    byte[] bytes = new byte[length / 2];
    ThreadLocalRandom.current().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Throws the failure of any client. */
  void assertRunning() {
    clients.stream().filter(Future::isDone).forEach(CompletableFuture::join);
  }

  /** Asserts that every value has the content that was last acknowledged. */
  void assertStored(PawlClient client) {
    assertThat(latest).hasSize(clients.size() * VALUES_PER_MEMBER);
    latest.forEach(
        (name, content) ->
            assertThat(client.get(name).map(PawlClient.Value::text)).as(name).contains(content));
  }

  @Override
  public void close() {
    closed = true;
    clients.forEach(Deadline::join);
  }

  @Override
  public String toString() {
    return "%s writes, %s logins and watches".formatted(logins.sum() * VALUES_PER_MEMBER, logins);
  }
}
