// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Stream;

/// Restricts the schedule to some cluster sizes, transitions, faults and targets, as in
/// `3,election,full-disk,all`. A dimension that no word refers to is unrestricted.
record Scenario(List<String> words) {
  private static final List<Integer> SIZES = List.of(1, 3, 5);
  private static final List<Target> TARGETS =
      List.of(Target.LEADER, Target.FOLLOWER, Target.MAJORITY, Target.ALL);

  static Scenario parse(String text) {
    List<String> words = Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text);
    List<String> known =
        Stream.of(SIZES, List.of(TransitionKind.values()), List.of(FaultKind.values()), TARGETS)
            .flatMap(List::stream)
            .map(Scenario::word)
            .toList();
    checkArgument(known.containsAll(words), "Unknown scenario '%s'. Combine: %s.", text, known);
    return new Scenario(words);
  }

  /// Returns the word for a size, a transition, a fault or a target.
  static String word(Object choice) {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, choice.toString());
  }

  /// Returns the sizes, without 1 if nothing in this scenario can happen to a single member.
  List<Integer> sizes() {
    boolean needsPeers =
        transitions().stream().allMatch(TransitionKind::needsPeers)
            || faults().stream().allMatch(FaultKind::needsPeers);
    List<Integer> sizes = select(SIZES).stream().filter(size -> size > 1 || !needsPeers).toList();
    checkArgument(!sizes.isEmpty(), "Scenario '%s' needs more than one member.", this);
    return sizes;
  }

  List<TransitionKind> transitions() {
    return select(List.of(TransitionKind.values()));
  }

  List<FaultKind> faults() {
    return select(List.of(FaultKind.values()));
  }

  List<Target> targets() {
    return select(TARGETS);
  }

  /// Whether a round may have a second fault, which it may not if the targets are restricted.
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
