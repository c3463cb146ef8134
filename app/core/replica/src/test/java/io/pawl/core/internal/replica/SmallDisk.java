// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A file system in memory that a test can fill.
public record SmallDisk(Path root) implements AutoCloseable {
  /// Mounts a disk at a new directory. Skips the test unless it runs as root on Linux.
  public static SmallDisk mount(Path root, int mebibytes) throws IOException {
    Files.createDirectory(root);
    assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "none", root.toString()),
        "Needs permission to mount tmpfs");
    return new SmallDisk(root);
  }

  /// Uses up the free space, except for this much.
  public void fillLeaving(int mebibytes) throws IOException {
    try (OutputStream filler = Files.newOutputStream(root.resolve("filler"))) {
      while (root.toFile().getUsableSpace() > (long) mebibytes << 20) {
        filler.write(new byte[1 << 16]);
      }
    }
  }

  /// Grows or shrinks the disk, so that its files take this share of it.
  public void resizeToPercentUsed(int percent) {
    resize(usedBytes() * 100 / percent);
  }

  public long usedBytes() {
    return root.toFile().getTotalSpace() - root.toFile().getUsableSpace();
  }

  public void grow(long mebibytes) {
    resize(root.toFile().getTotalSpace() + (mebibytes << 20));
  }

  private void resize(long bytes) {
    assertThat(run("mount", "-o", "remount,size=" + bytes, root.toString())).isTrue();
  }

  @Override
  public void close() {
    assertThat(run("umount", "--lazy", root.toString())).isTrue();
  }

  private static boolean run(String... command) {
    try {
      return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }
}
