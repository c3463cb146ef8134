// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.sealed;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.sealed.LogVisitor;
import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.adapters.ratis.sealed.StoredEntry;
import io.pawl.adapters.ratis.sealed.StoredLog;
import io.pawl.app.cli.offline.NonceReport;
import io.pawl.app.kek.KekSource;
import io.pawl.app.serve.TestDirectories;
import io.pawl.app.serve.TestHttpClient;
import io.pawl.app.serve.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.examples.arithmetic.expression.DoubleValue;
import org.apache.ratis.examples.arithmetic.expression.Expression;
import org.apache.ratis.examples.arithmetic.expression.Variable;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls out log encryption in a running application, and then kills its leader. */
@Tag("faults")
final class SealingRolloutTest {
  private static final String PLAIN = "aVariableOfTheFirstStep";
  private static final String SECRET = "anUnmistakableVariable";
  private static final int SECRET_WRITES = 150;

  private final List<Integer> ports = Stream.generate(TestHttpClient::freePort).limit(3).toList();
  private final RaftGroup group = CalculatorMain.group(ports);
  private final Map<RaftPeerId, Process> members = new HashMap<>();
  private final RaftClient client =
      RaftClient.newBuilder()
          .setRaftGroup(group)
          .setProperties(new RaftProperties())
          .setRetryPolicy(
              RetryPolicies.retryForeverWithSleep(TimeDuration.valueOf(100, TimeUnit.MILLISECONDS)))
          .build();

  @TempDir private Path home;

  @AfterEach
  void stop() throws IOException {
    members.values().forEach(Process::destroyForcibly);
    client.close();
  }

  @Test
  void the_rollout_leaves_no_plaintext_on_disk_and_repeats_no_nonce() throws IOException {
    try (TestNode pawl = new TestNode(home).start()) {
      rollingRestart(pawl, Mode.OPENING);
      assign(PLAIN, 1);
      assertThat(plainEntries()).isPositive();

      rollingRestart(pawl, Mode.SEALING);
      assign("b", 2);
      purgePlainEntries();

      rollingRestart(pawl, Mode.REQUIRING);
      for (int i = 1; i <= SECRET_WRITES; i++) {
        assign(SECRET, i);
        if (i == SECRET_WRITES / 2) {
          RaftPeerId leader = leader();
          kill(leader);
          assign(SECRET, -i);
          start(leader, pawl, Mode.REQUIRING);
        }
      }

      assertThat(List.of(valueOf(PLAIN), valueOf("b"), valueOf(SECRET)))
          .containsExactly(1.0, 2.0, (double) SECRET_WRITES);
      List.copyOf(members.keySet()).forEach(this::kill);
      assertThat(TestDirectories.filesContaining(SECRET, home.resolve("calculator"))).isEmpty();
      NonceReport report =
          NonceReport.of(List.of(home.resolve("calculator")), new KekSource.Unconfigured());
      assertThat(report.problems()).isEmpty();
      assertThat(report.repeated()).isZero();
      assertThat(report.envelopes()).isGreaterThan(SECRET_WRITES);
    }
  }

  /** Performs a rolling restart into the given mode. */
  private void rollingRestart(TestNode pawl, Mode mode) throws IOException {
    for (RaftPeerId member : group.getPeers().stream().map(peer -> peer.getId()).toList()) {
      kill(member);
      start(member, pawl, mode);
      TestHttpClient.await(() -> member + " responds", () -> role(member) != null);
    }
  }

  private void start(RaftPeerId member, TestNode pawl, Mode mode) throws IOException {
    Files.createDirectories(directory(member));
    members.put(
        member,
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=pawl-logback.xml",
                "-cp",
                System.getProperty("java.class.path"),
                CalculatorMain.class.getName(),
                member.toString(),
                ports.stream().map(String::valueOf).collect(Collectors.joining(",")),
                directory(member).toString(),
                mode.name(),
                pawl.http().url(),
                pawl.kek.toString())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(home.resolve(member + ".log").toFile()))
            .start());
  }

  private void kill(RaftPeerId member) {
    Process process = members.remove(member);
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  private Path directory(RaftPeerId member) {
    return home.resolve("calculator").resolve(member.toString());
  }

  private void assign(String variable, double value) throws IOException {
    assertThat(client.io().send(new Variable(variable).assign(new DoubleValue(value))).isSuccess())
        .isTrue();
  }

  private double valueOf(String variable) throws IOException {
    byte[] response =
        client
            .io()
            .sendReadOnly(Expression.Utils.toMessage(new Variable(variable)))
            .getMessage()
            .getContent()
            .toByteArray();
    return Expression.Utils.bytes2Expression(response, 0).evaluate(Map.of());
  }

  private RaftPeerId leader() {
    TestHttpClient.await(() -> "there is a leader", () -> findLeader().isPresent());
    return findLeader().orElseThrow();
  }

  private Optional<RaftPeerId> findLeader() {
    return members.keySet().stream()
        .filter(member -> role(member) == RaftPeerRole.LEADER)
        .findFirst();
  }

  /** Returns null if the member is unreachable. */
  private @Nullable RaftPeerRole role(RaftPeerId member) {
    try {
      return client
          .getGroupManagementApi(member)
          .info(group.getGroupId())
          .getRoleInfoProto()
          .getRole();
    } catch (IOException | StatusRuntimeException e) {
      return null;
    }
  }

  /** Takes snapshots until Ratis has purged every plaintext entry. */
  private void purgePlainEntries() {
    TestHttpClient.await(
        () -> "no log has plaintext entries",
        () -> {
          for (RaftPeerId member : members.keySet()) {
            try {
              // Ratis purges only what every member has committed, and only after a new snapshot,
              // which needs a new entry.
              assign("b", 2);
              var unused = client.getSnapshotManagementApi(member).create(1, 10_000);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
          return plainEntries() == 0;
        });
  }

  private int plainEntries() {
    AtomicInteger found = new AtomicInteger();
    LogVisitor counter =
        new LogVisitor() {
          @Override
          public void entry(StoredEntry entry) {
            if (entry.hasData() && entry.key().isEmpty()) {
              found.incrementAndGet();
            }
          }

          @Override
          public void damaged(long offset, String reason) {}
        };
    for (RaftPeerId member : members.keySet()) {
      try {
        for (StoredLog log : StoredLog.in(directory(member).resolve("ratis"))) {
          log.read(counter);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found.get();
  }
}
