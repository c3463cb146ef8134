// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.ScanProblem;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Collects what goes wrong during an inspection, so that one damaged file hides no other.
final class Problems {
  private static final int MAX_PROBLEMS = 50;

  private final Set<ScanProblem> kept = new LinkedHashSet<>();
  private long omitted;

  /// A step that reads files, and has a result.
  interface Step<T> {
    T run() throws IOException;
  }

  /// A step that only checks files.
  interface Check {
    void run() throws IOException;
  }

  /// Records a fault. Rethrows an outage of the key service, which says nothing about the disk.
  void add(Fault fault) {
    if (fault.sentinel() == KekError.KEK_UNAVAILABLE) {
      throw fault;
    }
    if (kept.size() < MAX_PROBLEMS) {
      kept.add(ScanProblem.of(fault.sentinel(), Printable.of(fault.detail())));
    } else {
      omitted++;
    }
  }

  /// Runs a step that reads a path. Records its failure, and then returns empty.
  <T> Optional<T> attempt(Path path, Step<T> step) {
    try {
      return Optional.of(step.run());
    } catch (Fault fault) {
      add(withPath(path, fault));
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      add(RequestError.FILE_UNREADABLE.fault("%s: %s.", path, e));
    } catch (RuntimeException e) {
      // The message of an unexpected exception could quote a row.
      add(CoreError.INTERNAL_ERROR.fault("Reading %s caused %s.", path, e.getClass().getName()));
    }
    return Optional.empty();
  }

  /// Like [#attempt], and returns whether the check has passed.
  @CanIgnoreReturnValue
  boolean check(Path path, Check check) {
    Step<Boolean> step =
        () -> {
          check.run();
          return true;
        };
    return attempt(path, step).isPresent();
  }

  /// Adds a path to a fault that does not mention it yet.
  static Fault withPath(Path path, Fault fault) {
    return fault.detail().contains(path.toString())
        ? fault
        : fault.sentinel().fault(fault, "%s: %s", path, fault.detail());
  }

  boolean isEmpty() {
    return kept.isEmpty();
  }

  Bounded<ScanProblem> toBounded() {
    return new Bounded<>(List.copyOf(kept), omitted);
  }
}
