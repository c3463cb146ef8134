// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.FileDamage;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/// Damages one file of one real member. Trials share a cluster, so that its files get a history of
/// terms, snapshots and earlier repairs. `-Dpawl.trials` sets their number per property.
@Tag("long")
final class DiskDamageProperties {
  private static final int NAMES = 30;

  private final Map<String, String> acknowledged = new HashMap<>();
  private final ResourceStack faultyDisks = new ResourceStack();
  private @Nullable Path home;
  private @Nullable TestCluster cluster;

  /// The kinds of files, so that the many files of a store do not crowd out the others.
  enum Part {
    SEGMENT(".*/current/log_.*"),
    RAFT_METADATA(".*/log/.*/(raft-meta.*|sync-mark|in_use.lock)"),
    SNAPSHOT(".*/sm/.*"),
    STORE(".*/store-\\w+/.*"),
    NODE(".*/pawl.internal/.*");

    private final String pattern;

    Part(String pattern) {
      this.pattern = pattern;
    }
  }

  /// @param damage how the file's content changes, or empty if one of its sectors becomes
  ///   unreadable
  record Trial(Part part, Optional<FileDamage> damage, boolean isKilled, long seed) {}

  @Provide
  Arbitrary<Trial> trials() {
    return Combinators.combine(
            Arbitraries.of(Part.class),
            Arbitraries.of(FileDamage.class).optional(/* presenceProbability= */ 0.75),
            Arbitraries.of(true, false),
            Arbitraries.randomValue(Random::nextLong))
        .as(Trial::new);
  }

  /// The intact member starts last, so the other two get every chance to forget its writes.
  @Property(shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  @AddLifecycleHook(ConfiguredTrials.class)
  void three_members_lose_nothing_and_need_no_operator(@ForAll("trials") Trial trial)
      throws IOException {
    Random random = new Random(trial.seed());
    TestCluster members = cluster("rocksdb", "mvstore", "rocksdb");
    int victim = random.nextInt(2);
    int other = (victim + 1 + random.nextInt(2)) % 3;
    int intact = 3 - victim - other;
    String id = members.node(victim).memberId();
    write(members, victim, trial.part() == Part.SNAPSHOT, random);
    if (random.nextBoolean()) {
      members.stop(other);
    }
    write(members, victim, /* needsSnapshot= */ false, random);
    String damage = stopAndDamage(members, victim, trial, random);

    members.start(other);
    members.start(victim);
    await(() -> damage, () -> isReadyOrSuspended(members.node(victim)));
    members.start(intact);

    members.awaitMembers(0, 1, 2);
    assertHasEveryWrite(members, damage);
    boolean hasRejoined = !members.node(victim).memberId().equals(id);
    Statistics.collect(
        members.node(victim).config.engine, trial.part(), hasRejoined ? "rejoined" : "kept");
  }

  @Property(shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  @AddLifecycleHook(ConfiguredTrials.class)
  void a_single_node_has_every_write_or_refuses_to_start(@ForAll("trials") Trial trial)
      throws IOException {
    Random random = new Random(trial.seed());
    TestCluster single = cluster(random.nextBoolean() ? "rocksdb" : "mvstore");
    write(single, 0, trial.part() == Part.SNAPSHOT, random);
    write(single, 0, /* needsSnapshot= */ false, random);
    String damage = stopAndDamage(single, 0, trial, random);

    String refusal = start(single, damage);

    Statistics.collect(
        single.node(0).config.engine, trial.part(), refusal.isEmpty() ? "served" : "refused");
    if (refusal.isEmpty()) {
      assertHasEveryWrite(single, damage);
    } else {
      // The store can always be rebuilt, and after a clean stop it can replace the log and the
      // snapshot.
      assertThat(trial.part()).as(damage).isNotEqualTo(Part.STORE);
      if (!trial.isKilled()) {
        assertThat(trial.part()).as(damage).isNotIn(Part.SEGMENT, Part.SNAPSHOT);
      }
      close();
    }
  }

  /// Returns why the node refuses to serve, or nothing if it is ready.
  private static String start(TestCluster single, String damage) {
    try {
      single.start(0);
    } catch (Fault fault) {
      throw new AssertionError("The node offers no way forward after " + damage, fault);
    }
    await(() -> damage, () -> isReadyOrSuspended(single.node(0)));
    return single.node(0).notReadyReason();
  }

  private static boolean isReadyOrSuspended(TestNode node) {
    String reason = node.notReadyReason();
    return reason.isEmpty() || (node.isSuspended() && reason.contains("pawl recover"));
  }

  private TestCluster cluster(String... engines) throws IOException {
    if (cluster == null) {
      home = Files.createTempDirectory("pawl-damage");
      cluster = new TestCluster(home, engines);
    }
    return cluster;
  }

  /// Sometimes takes a snapshot first, which also makes the store durable.
  private void write(TestCluster members, int member, boolean needsSnapshot, Random random) {
    members.node(member).awaitReady();
    if (needsSnapshot || random.nextInt(4) == 0) {
      members.node(member).takeSnapshot();
    }
    for (int i = random.nextInt(10); i >= 0; i--) {
      String name = "v" + random.nextInt(NAMES);
      String value =
          TestCluster.SECRET + Long.toString(random.nextLong()).repeat(random.nextInt(99));
      members.node(member).put(name, value);
      acknowledged.put(name, value);
    }
  }

  private String stopAndDamage(TestCluster members, int victim, Trial trial, Random random)
      throws IOException {
    if (trial.isKilled()) {
      members.crashAll();
    } else {
      members.stopAll();
    }
    List<Path> all =
        TestDirectories.listRecursively(members.node(victim).data()).stream()
            .filter(Files::isRegularFile)
            .sorted()
            .toList();
    List<Path> files =
        all.stream().filter(file -> file.toString().matches(trial.part().pattern)).toList();
    // The open segment sorts last, and holds the writes that are most at risk.
    boolean isOpenSegment = trial.part() == Part.SEGMENT && random.nextBoolean();
    Path file = files.get(isOpenSegment ? files.size() - 1 : random.nextInt(files.size()));
    return trial.damage().isPresent()
        ? trial.damage().get().inflict(file, random)
        : loseSector(members.node(victim), file, random);
  }

  private String loseSector(TestNode node, Path file, Random random) throws IOException {
    int offset = FileDamage.chooseOffset(FileDamage.usedLength(file), random);
    faultyDisks.add(new FaultyDisk(node)).loseSector(file, offset);
    return "a bad sector in %s at offset %s".formatted(file, offset);
  }

  @AfterTry
  void healDisks() {
    faultyDisks.close();
  }

  private void assertHasEveryWrite(TestCluster members, String damage) {
    IntStream.range(0, members.size())
        .forEach(i -> {
          members.node(i).awaitSettled();
          acknowledged.forEach((name, value) ->
              assertThat(members.node(i).get(name))
                  .as("%s on member %s, after %s", name, i, damage)
                  .isEqualTo(value));
        });
  }

  @AfterProperty
  void close() throws IOException {
    if (cluster != null && home != null) {
      cluster.close();
      TestDirectories.delete(home);
    }
    cluster = null;
    acknowledged.clear();
  }

  static final class ConfiguredTrials implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      context.attributes().setTries(Integer.getInteger("pawl.trials", 4));
      return property.execute();
    }
  }
}
