// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredLogTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "log_0-4, true",
    "log_0-5, false",
    "log_0-5 log_inprogress_6, false",
    "log_inprogress_0, false",
    "log_inprogress_0 log_inprogress_5, true"
  })
  void a_segment_ends_where_its_name_or_its_successor_says(String files, boolean endsBeforeEntry5)
      throws IOException {
    Path segments = Files.createDirectory(directory.resolve(StoredLog.SEGMENT_DIRECTORY));
    for (String name : Splitter.on(' ').split(files)) {
      Files.createFile(segments.resolve(name));
    }

    assertThat(new StoredLog(directory).hasSegmentBefore(5)).isEqualTo(endsBeforeEntry5);
  }
}
