// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restricts an application's schedule to some cluster sizes, transitions, faults and targets, as in
 * {@code 3,election,full-disk,all}. A word can also select an application. A dimension that no word
 * refers to is unrestricted.
 */
record Scenario(Application application, List<String> words) {
  private static final List<String> APPLICATIONS = List.of("bank", "secret-store");
  private static final List<Integer> SIZES = List.of(1, 3, 5);
  private static final List<Target> TARGETS =
      List.of(Target.LEADER, Target.FOLLOWER, Target.MAJORITY, Target.ALL);

  static Scenario parse(Application application, String text) {
    List<String> words = Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text);
    List<String> known =
        Stream.of(
                SIZES,
                List.of(TransitionKind.values()),
                List.of(FaultKind.values()),
                TARGETS,
                APPLICATIONS)
            .flatMap(List::stream)
            .map(Scenario::word)
            .toList();
    checkArgument(known.containsAll(words), "Unknown scenario '%s'. Combine: %s.", text, known);
    Scenario scenario = new Scenario(application, words);
    checkArgument(
        !words.contains(application.name()) || !scenario.transitions().isEmpty(),
        "The %s has no transition that '%s' names. Remove '%s', or name another transition.",
        application.name(),
        text,
        application.name());
    return scenario;
  }

  /** Returns the word for a size, a transition, a fault or a target. */
  static String word(Object choice) {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, choice.toString());
  }

  /** Whether the words leave anything for this application to do. */
  boolean applies() {
    return select(APPLICATIONS).contains(application.name()) && !transitions().isEmpty();
  }

  /** Returns the same scenario, restricted to this application. */
  Scenario named() {
    return new Scenario(
        application,
        Stream.concat(Stream.of(application.name()), words.stream()).distinct().toList());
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
    return select(List.of(TransitionKind.values())).stream()
        .filter(kind -> kind.factoryOf(application).isPresent())
        .toList();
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
