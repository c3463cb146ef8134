// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// The file to which `pawl inspect --html` writes its page. The inspected directory may be
/// evidence, so the file must be outside it. The file must also be new, because an existing one
/// could be a link into that directory, or the file of the KEK.
public final class PageFile {
  private final Path file;

  private PageFile(Path file) {
    this.file = file;
  }

  /// Checks the file without creating it, so that a mistake is reported before a long inspection.
  ///
  /// @throws IllegalArgumentException if the page cannot be written there
  public static PageFile outside(Path inspected, Path file) {
    checkArgument(
        !Files.exists(file, LinkOption.NOFOLLOW_LINKS),
        "%s already exists. Delete it, or choose a different file name.",
        file);
    try {
      // Only a root has no parent, and a root exists.
      Path parent = requireNonNull(file.toAbsolutePath().getParent()).toRealPath();
      checkArgument(
          !isInside(parent, inspected),
          "%s is inside %s, which must stay unchanged. Choose a file outside it.",
          file,
          inspected);
      return new PageFile(parent.resolve(file.getFileName()));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Cannot reach the directory of %s (%s). Choose a file in an existing directory."
              .formatted(file, e),
          e);
    }
  }

  /// Compares directories by identity, because links and mounts give a directory several paths.
  private static boolean isInside(Path realPath, Path directory) throws IOException {
    for (Path ancestor = realPath; ancestor != null; ancestor = ancestor.getParent()) {
      if (Files.exists(directory) && Files.isSameFile(ancestor, directory)) {
        return true;
      }
    }
    return false;
  }

  /// Only the user can read the new file, because the names of the tables may be confidential.
  public void write(DiskReport report) {
    try {
      DurableFile.create(file, Bytes.copyOf(DiskPage.draw(report).getBytes(UTF_8)));
    } catch (IOException e) {
      throw CliError.OUTPUT_FAILED.fault(e, "Cannot write %s: %s.", file, e);
    }
  }
}
