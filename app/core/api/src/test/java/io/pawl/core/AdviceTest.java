// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.monitor.WarningKind;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.Sentinels;
import io.pawl.domain.key.Purpose;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that an application can follow Pawl's advice.
final class AdviceTest {
  private static final Pattern METHOD = Pattern.compile("\\b[A-Z]\\w+\\.[a-z]\\w*");

  @Test
  void every_method_that_advice_names_is_in_the_api() {
    Stream<String> advice = Sentinels.ALL.stream().map(Sentinel::remedy);
    List<String> api =
        Stream.of(Node.class, NodeBuilder.class, KekSource.class, Database.class, Keys.class)
            .flatMap(AdviceTest::publicMethods)
            .toList();

    assertThat(advice.flatMap(text -> METHOD.matcher(text).results()).map(MatchResult::group))
        .isNotEmpty()
        .isSubsetOf(api);
  }

  private static Stream<String> publicMethods(Class<?> type) {
    return Stream.of(type.getMethods()).map(it -> type.getSimpleName() + "." + it.getName());
  }

  @Test
  void the_api_has_a_kind_for_every_warning() {
    assertThat(Stream.of(Warning.Kind.values()).map(Enum::name))
        .containsExactlyElementsOf(Stream.of(WarningKind.values()).map(Enum::name).toList());
  }

  @Test
  void the_api_names_every_purpose_and_every_stage_as_the_internal_code_does() {
    assertThat(Stream.of(DataKey.Purpose.values()).map(Enum::name))
        .containsExactlyElementsOf(Stream.of(Purpose.values()).map(Enum::name).toList());
    assertThat(Stream.of(RekeyProgress.Stage.values()).map(Enum::name))
        .containsExactlyElementsOf(Stream.of(Rekey.Stage.values()).map(Enum::name).toList());
  }
}
