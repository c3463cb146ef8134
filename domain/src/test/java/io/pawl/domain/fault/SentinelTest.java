// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SentinelTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "errors.md");

  /** Clients depend on the names and scripts on the exit codes, so changing either breaks them. */
  @Test
  void the_reference_page_lists_every_sentinel() throws IOException {
    String rows =
        Stream.of(Sentinel.values()).map(SentinelTest::row).collect(Collectors.joining("\n"));

    assertThat(Files.readString(PAGE)).endsWith("|---|---|---|---|\n" + rows + "\n");
  }

  private static String row(Sentinel sentinel) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            sentinel, sentinel.exitClass().code(), sentinel.description(), sentinel.remedy());
  }

  @ParameterizedTest
  @EnumSource
  void the_description_and_the_remedy_are_complete_sentences(Sentinel sentinel) {
    assertThat(sentinel.description()).matches("[A-Z].*\\.").isNotEqualTo(sentinel.remedy());
    assertThat(sentinel.remedy()).matches("[A-Z].*\\.");
    assertThat(sentinel.exitClass()).isNotEqualTo(ExitClass.OK);
  }

  @Test
  void a_sentinel_is_found_by_its_exact_name() {
    assertThat(Sentinel.named("SLOT_TAKEN")).contains(Sentinel.SLOT_TAKEN);
    assertThat(Sentinel.named("slot_taken")).isEmpty();
  }

  @Test
  void a_fault_says_what_happened_and_what_to_do() {
    assertThat(new Fault(Sentinel.STORE_UNAVAILABLE, "The disk is full."))
        .hasMessage("STORE_UNAVAILABLE: The disk is full. %s", Sentinel.STORE_UNAVAILABLE.remedy());
    assertThat(new Fault(Sentinel.TOKEN_UNKNOWN, ""))
        .hasMessage(
            "TOKEN_UNKNOWN: %s %s",
            Sentinel.TOKEN_UNKNOWN.description(), Sentinel.TOKEN_UNKNOWN.remedy());
  }
}
