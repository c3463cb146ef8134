// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class GuideTest {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```java\\n(.*?)```");

  @Test
  void the_guide_quotes_the_tested_example() throws IOException {
    String guide = Files.readString(Path.of("../../docs/how-to/encrypt-a-ratis-log.md"));
    String example =
        Files.readString(
            Path.of("src/test/java/io/pawl/adapters/ratis/sealed/SealedCalculator.java"));

    assertThat(CODE_BLOCK.matcher(guide).results())
        .hasSize(3)
        .allSatisfy(block -> assertThat(example).contains(block.group(1)));
  }
}
