// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants bugs in the expiry of readers, which their tests must catch.
@Tag("faults")
final class ReadersControlsTest {
  @TempDir Path directory;

  @Test
  void a_reader_that_takes_dropped_keys_for_unchanged_misses_a_change() throws Exception {
    Patch.of("Readers", "start != null && view.isOpen() && ", "")
        .assertCaught(Expiry.class, "Whether a change was missed", directory);
  }

  @Test
  void a_reader_that_keeps_its_pin_holds_garbage_forever() throws Exception {
    Patch.of("Readers", "view.close();", "")
        .assertCaught(Expiry.class, "What an expired reader holds", directory);
  }

  private static final class Expiry implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      ReadersProperties tests = new ReadersProperties();
      return Stream.of(
          tests::an_expired_reader_does_not_vouch_for_its_rows,
          tests::a_stalled_reader_gives_up_its_pages_when_it_expires);
    }
  }
}
