// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An endless sequence of plans, which depends only on the seed and the scenario.
final class Schedule {
  /// Starting a cluster is expensive, so each one goes through many rounds.
  private static final int ROUNDS_PER_CLUSTER = 10;

  private static final int MAX_FAULT_SECONDS = 8;
  private static final int MAX_GRADUAL_FAULT_SECONDS = 24;

  private final Scenario scenario;
  private final Random random;
  private final Deck<Integer> sizes;
  private final Deck<String> engines;
  private final Deck<Boolean> tls;
  private final Deck<TransitionKind> transitions;
  private final Deck<FaultKind> faults;
  private final Deck<Target> targets;
  private int clusters;

  Schedule(long seed, Scenario scenario) {
    this.scenario = scenario;
    // The first values of java.util.Random are alike for small seeds.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.sizes = new Deck<>(scenario.sizes(), random);
    this.engines = new Deck<>(List.of("rocksdb", "mvstore"), random);
    this.tls = new Deck<>(List.of(false, true), random);
    this.transitions = new Deck<>(scenario.transitions(), random);
    this.faults = new Deck<>(scenario.faults(), random);
    this.targets = new Deck<>(scenario.targets(), random);
  }

  Plan next() {
    int size = sizes.draw();
    List<TransitionKind> possible =
        scenario.transitions().stream()
            .filter(kind -> size > 1 || !kind.needsPeers())
            .filter(kind -> scenario.faults().stream().anyMatch(fault -> isSurvivable(fault, kind)))
            .toList();
    List<Round> rounds = new ArrayList<>();
    if (possible.contains(TransitionKind.FIRST_JOIN)) {
      rounds.add(round(TransitionKind.FIRST_JOIN, size));
    }
    Predicate<TransitionKind> isRepeatable = kind -> possible.contains(kind) && !kind.happensOnce();
    while (rounds.size() < ROUNDS_PER_CLUSTER && possible.stream().anyMatch(isRepeatable)) {
      rounds.add(round(transitions.draw(isRepeatable), size));
    }
    List<String> members = Stream.generate(engines::draw).limit(size).toList();
    return new Plan(++clusters, members, tls.draw(), rounds);
  }

  private Round round(TransitionKind transition, int size) {
    FaultKind fault =
        faults.draw(kind -> (size > 1 || !kind.needsPeers()) && isSurvivable(kind, transition));
    Target target =
        size == 1
            ? Target.ALL
            : targets.draw(
                it -> !fault.destroysData() || it == Target.LEADER || it == Target.FOLLOWER);
    List<Round.Fault> chosen = new ArrayList<>(List.of(new Round.Fault(fault, target)));
    boolean hasBystander =
        (target == Target.LEADER || target == Target.FOLLOWER)
            && transition != TransitionKind.FIRST_JOIN;
    if (hasBystander
        && scenario.allowsBystanders()
        && scenario.faults().stream().anyMatch(kind -> !kind.destroysData())
        && random.nextBoolean()) {
      chosen.add(new Round.Fault(faults.draw(kind -> !kind.destroysData()), Target.BYSTANDER));
    }
    int maxSeconds = fault.isGradual() ? MAX_GRADUAL_FAULT_SECONDS : MAX_FAULT_SECONDS;
    Duration duration = Duration.ofSeconds(1 + random.nextInt(maxSeconds));
    return new Round(transition, chosen, random.nextDouble(), duration);
  }

  /// A cluster has only one copy of its data before its first join.
  private static boolean isSurvivable(FaultKind fault, TransitionKind transition) {
    return !fault.destroysData() || transition != TransitionKind.FIRST_JOIN;
  }
}
