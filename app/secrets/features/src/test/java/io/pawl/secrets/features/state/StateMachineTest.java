// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.kv.ValueFixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;

/**
 * What {@link StateMachineProperties} cannot reach or does not specify: the weight of commands, and
 * independence from the environment.
 */
@Domain(FeatureArbitraries.class)
class StateMachineTest {

  @Property
  void the_state_does_not_depend_on_the_locale_or_the_time_zone(
      @ForAll @Size(40) List<Command> commands) {
    Map<Bytes, Bytes> expected = rowsAfter(commands);
    Locale locale = Locale.getDefault();
    TimeZone zone = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kathmandu"));
      for (String other : List.of("ar-EG-u-nu-arab", "th-TH-u-nu-thai", "tr-TR")) {
        Locale.setDefault(Locale.forLanguageTag(other));
        assertThat(rowsAfter(commands)).as(other).isEqualTo(expected);
      }
    } finally {
      Locale.setDefault(locale);
      TimeZone.setDefault(zone);
    }
  }

  private static Map<Bytes, Bytes> rowsAfter(List<Command> commands) {
    TestState state = TestState.bootstrapped(CATALOG);
    commands.forEach(state::execute);
    return state.rows();
  }

  @Test
  void commands_that_are_expensive_to_apply_say_so() {
    List<ValueChange> puts =
        IntStream.range(0, 1000).<ValueChange>mapToObj(n -> put("v" + n)).toList();

    assertThat(
            List.of(
                new Write(0, puts),
                new Write(0, List.of(new ValueChange.Undo(new ValueName("a"), Condition.NONE))),
                new TokenChange.Sweep(0, Collections.nCopies(500, Token.digestOf("")))))
        .allMatch(command -> command.applyWeight() >= 500 << 10);
    assertThat(new Write(0, puts.subList(0, 1)).applyWeight()).isEqualTo(1 << 10);
  }
}
