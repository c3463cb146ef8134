// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The wall clock of one process, shifted by libfaketime. Its monotonic clock is not affected.
public final class WallClock {
  private static final String LIBRARY = findLibrary();
  private static final Duration CACHE_DURATION = Duration.ofSeconds(1);

  private final Path file;

  WallClock(Path file) {
    this.file = file;
    write(Duration.ZERO);
  }

  /// The dynamic linker ignores a missing library, which would leave the clock as it is.
  private static String findLibrary() {
    return Stream.concat(Stream.of("."), Stream.of(requireNonNull(new File("/usr/lib").list())))
        .map(architecture -> Path.of("/usr/lib", architecture, "faketime/libfaketimeMT.so.1"))
        .filter(Files::exists)
        .map(Path::toString)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("libfaketime is missing. Install faketime."));
  }

  /// Returns the environment variables that make a process use this clock.
  List<String> environment() {
    return List.of(
        "LD_PRELOAD=" + LIBRARY,
        "FAKETIME_TIMESTAMP_FILE=" + file,
        "FAKETIME_CACHE_DURATION=" + CACHE_DURATION.toSeconds(),
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0",
        "NO_FAKE_STAT=1");
  }

  /// Sets the difference from the real time, and returns once the process sees it.
  public void setOffset(Duration offset) {
    write(offset);
    Uninterruptibles.sleepUninterruptibly(CACHE_DURATION);
  }

  private void write(Duration offset) {
    try {
      Path next = Files.writeString(Path.of(file + ".next"), "%+d%n".formatted(offset.toSeconds()));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
