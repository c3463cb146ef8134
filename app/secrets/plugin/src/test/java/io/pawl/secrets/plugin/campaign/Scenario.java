// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restricts a schedule to some cluster sizes, transitions, faults and targets, as in {@code
 * 3,election,full-disk,all}. A dimension that no word refers to is unrestricted. The members run
 * the secret store, unless one of the words is {@code bank}.
 */
record Scenario(List<String> words) {
  private static final List<Integer> SIZES = List.of(1, 3, 5);
  private static final List<Target> TARGETS =
      List.of(Target.LEADER, Target.FOLLOWER, Target.MAJORITY, Target.ALL);

  static Scenario parse(String text) {
    List<String> words = Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text);
    List<String> known =
        Stream.of(
                SIZES,
                List.of(TransitionKind.values()),
                List.of(FaultKind.values()),
                TARGETS,
                List.of(Application.BANK))
            .flatMap(List::stream)
            .map(Scenario::word)
            .toList();
    checkArgument(known.containsAll(words), "Unknown scenario '%s'. Combine: %s.", text, known);
    Scenario scenario = new Scenario(words);
    for (TransitionKind transition : TransitionKind.values()) {
      checkArgument(
          scenario.application().supports(transition) || !words.contains(word(transition)),
          "The %s has no transition '%s'. Remove one of the two words.",
          word(scenario.application()),
          word(transition));
    }
    return scenario;
  }

  /** Returns the word for an application, a size, a transition, a fault or a target. */
  static String word(Object choice) {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, choice.toString());
  }

  Application application() {
    return words.contains(word(Application.BANK)) ? Application.BANK : Application.SECRET_STORE;
  }

  /** Returns the sizes, without 1 if nothing in this scenario can happen to a single member. */
  List<Integer> sizes() {
    boolean needsPeers =
        transitions().stream().allMatch(TransitionKind::needsPeers)
            || faults().stream().allMatch(FaultKind::needsPeers);
    List<Integer> sizes = select(SIZES).stream().filter(size -> size > 1 || !needsPeers).toList();
    checkArgument(!sizes.isEmpty(), "Scenario '%s' needs more than one member.", this);
    return sizes;
  }

  List<TransitionKind> transitions() {
    return select(Stream.of(TransitionKind.values()).filter(application()::supports).toList());
  }

  List<FaultKind> faults() {
    return select(List.of(FaultKind.values()));
  }

  List<Target> targets() {
    return select(TARGETS);
  }

  /** Whether a round may have a second fault, which it may not if the targets are restricted. */
  boolean allowsBystanders() {
    return targets().equals(TARGETS);
  }

  private <T> List<T> select(List<T> choices) {
    List<T> named = choices.stream().filter(choice -> words.contains(word(choice))).toList();
    return named.isEmpty() ? choices : named;
  }

  @Override
  public String toString() {
    return String.join(",", words);
  }
}
