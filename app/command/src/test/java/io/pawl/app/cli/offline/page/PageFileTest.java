// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.offline.report.DiskReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PageFileTest {
  private static final DiskReport REPORT = new SyntheticDisk(10, 3, 1, "").withKek();

  private final Path home;
  private final Path data;

  PageFileTest(@TempDir Path home) throws IOException {
    this.home = home;
    this.data = home.resolve("data");
    Files.createDirectories(data.resolve("member"));
    Files.createSymbolicLink(home.resolve("link"), data);
    Files.createSymbolicLink(home.resolve("member-link"), data.resolve("member"));
    Files.createSymbolicLink(home.resolve("dangling-link"), data.resolve("page.html"));
    Files.createLink(home.resolve("hard-link"), Files.createFile(data.resolve("log")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data/page.html",
        "data/member/page.html",
        "link/page.html",
        "member-link/page.html",
        "member-link/../page.html"
      })
  void refuses_a_file_inside_the_directory(String file) {
    for (Path inspected : List.of(data, home.resolve("link"))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> PageFile.outside(inspected, home.resolve(file)))
          .withMessageContaining("must stay unchanged");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hard-link", "dangling-link", "data", "data/.."})
  void refuses_an_existing_file(String file) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PageFile.outside(data, home.resolve(file)))
        .withMessageContaining("already exists");
  }

  @Test
  void does_not_follow_a_link_that_appears_during_the_inspection() throws IOException {
    Path file = home.resolve("page.html");
    PageFile page = PageFile.outside(data, file);
    Files.createSymbolicLink(file, data.resolve("log"));

    assertThatThrownBy(() -> page.write(REPORT)).hasMessageContaining("OUTPUT_FAILED");
    assertThat(data.resolve("log")).isEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"data-page.html", "data/../page.html"})
  void writes_a_file_beside_the_directory(String file) {
    PageFile.outside(data, home.resolve(file)).write(REPORT);

    assertThat(home.resolve(file)).content(UTF_8).isEqualTo(DiskPage.draw(REPORT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"data/page.html", "missing/page.html"})
  void the_command_refuses_a_file_before_it_reads_the_directory(String file) {
    Output output = Output.of("inspect", data.toString(), "--html", home.resolve(file).toString());

    assertThat(output.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(output.err()).contains("Choose a file");
    assertThat(home.resolve(file)).doesNotExist();
  }
}
