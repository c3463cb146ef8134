// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeArgumentsTest {
  @ParameterizedTest
  @CsvSource({"30, PT30S", "0.1, PT0.1S", "15m, PT15M", "30d, P30D"})
  void a_timeout_is_a_number_of_seconds_or_has_a_unit(String text, Duration expected) {
    assertThat(TimeArguments.parseTimeout(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "0.0001", "30D", "5f", "Infinity"})
  void anything_else_is_refused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> TimeArguments.parseTimeout(text));
  }
}
