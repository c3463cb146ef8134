// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.pawl.core.Warning;
import io.pawl.domain.markdown.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A new kind of warning needs an alerting rule in the card service. `.ci/alerts` checks that the
/// rules fire.
final class AlertRulesTest {
  private static final String RULES = "docs/examples/card-service/deploy/alerts.yml";
  private static final Pattern KINDS =
      Pattern.compile("(?m)^ +expr: pawl_warnings\\{.*kind=~\"([^\"]+)\"");

  @Test
  void every_kind_of_warning_is_in_exactly_one_rule() throws IOException {
    Stream<String> inRules =
        KINDS
            .matcher(Files.readString(Page.ROOT.resolve(RULES)))
            .results()
            .flatMap(rule -> Splitter.on('|').splitToStream(rule.group(1)));

    assertThat(inRules)
        .as("The kinds in %s", RULES)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Warning.Kind.values())
                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                .toList());
  }
}
