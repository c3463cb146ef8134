// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.junit.jupiter.api.Assumptions.abort;

import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An ext4 file system on a loop device, which can lose everything that was not synced.
final class LoopDisk implements AutoCloseable {
  private static final String OPT_IN = "PAWL_TEST_POWER_LOSS";
  private static final String REQUIREMENTS =
      "It needs root on Linux, loop devices, e2fsprogs and xfsprogs.";

  /// Keeps ext4 from flushing a renamed file or its journal unless the engine asks it to.
  private static final String MOUNT_OPTIONS = "loop,noatime,noauto_da_alloc,commit=600";

  private final Path image;
  private final Path root;

  private LoopDisk(Path image, Path root) {
    this.image = image;
    this.root = root;
  }

  /// Skips the calling test unless the user has opted in to mounting file systems.
  static void assumeEnabled() {
    if (!Boolean.parseBoolean(System.getenv(OPT_IN))) {
      abort("Durability is untested. Set %s=true to run it. %s".formatted(OPT_IN, REQUIREMENTS));
    }
  }

  /// Formats and mounts a disk. Its sparse image and its mount point are in `directory`.
  static LoopDisk create(Path directory) throws IOException {
    LoopDisk disk =
        new LoopDisk(
            directory.resolve("disk.img"), Files.createDirectory(directory.resolve("disk")));
    try {
      SystemCommand.run("xfs_io", "-V"); // Fail now if the tool that losePower needs is missing.
      SystemCommand.run("mkfs.ext4", "-q", disk.image.toString(), "1G");
      disk.mount();
    } catch (IOException e) {
      throw new IOException(
          "Cannot run the power-loss rule. " + REQUIREMENTS + " " + e.getMessage(), e);
    }
    return disk;
  }

  /// Durably creates an empty directory on the disk.
  Path createDirectory(String name) throws IOException {
    Path directory = root.resolve(name);
    DurableFile.createDirectories(directory);
    return directory;
  }

  /// Discards unsynced writes and remounts the disk, as a reboot would. No file may be open.
  void losePower() throws IOException {
    // ext4 supports the shutdown ioctl of XFS, which stops all I/O without flushing anything.
    SystemCommand.run("xfs_io", "-x", "-c", "shutdown", root.toString());
    SystemCommand.run("umount", root.toString());
    mount();
  }

  private void mount() throws IOException {
    SystemCommand.run("mount", "-o", MOUNT_OPTIONS, image.toString(), root.toString());
  }

  /// Unmounts the disk, even if a faulty engine has left files open.
  @Override
  public void close() throws IOException {
    SystemCommand.run("umount", "--lazy", root.toString());
  }
}
