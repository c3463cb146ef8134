// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.KekSource;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests generating and checking a KEK.
final class KekCommandTest {
  @TempDir private Path directory;

  @Test
  void a_generated_kek_is_usable_and_is_never_overwritten() {
    String kek = directory.resolve("kek").toString();

    assertThat(Output.of("kek", "generate", kek).out()).startsWith("Wrote a new KEK to " + kek);
    assertThat(Output.of("kek", "check", "--kek", kek).out())
        .startsWith(kek + ": usable file KEK, ID ");

    Output again = Output.of("kek", "generate", kek);
    assertThat(again.code()).isEqualTo(12);
    assertThat(again.err()).startsWith("KEK_EXISTS: ").hasLineCount(1);
  }

  @Test
  void the_aws_sdk_is_not_loaded_for_another_kind_of_kek() {
    KekSource.generate(directory.resolve("kek"));

    String output =
        new Shell(directory).run("_JAVA_OPTIONS=-Xlog:class+load pawl kek check --kek kek");

    assertThat(output)
        .contains(" io.pawl.core.internal.kek.FileKek ")
        .doesNotContain(" software.amazon.");
  }
}
