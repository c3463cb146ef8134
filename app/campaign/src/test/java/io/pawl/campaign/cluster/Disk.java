// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.harness.Background;
import io.pawl.core.internal.replica.Programs;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// A member's own ext4 file system, on a loop device that is released when it is unmounted.
public final class Disk {

  private static final int BLOCK_SIZE = 4096;

  /// More than the blocks that ext4 needs to record the allocation of a large file.
  private static final int HEADROOM = 64 * BLOCK_SIZE;

  /// Keeps the kernel from making anything durable that Pawl has not synced.
  private static final String MOUNT_OPTIONS = "loop,noatime,noauto_da_alloc,commit=600";

  private static final Duration REFILL_INTERVAL = Duration.ofMillis(10);

  private final Path image;
  private final Path root;
  private volatile boolean frozen;
  private volatile boolean filling;
  private CompletableFuture<Void> filler = CompletableFuture.completedFuture(null);
  private volatile Runnable stopStuttering = () -> {};

  /// Formats a disk, and mounts it at `root`.
  public Disk(Path root, long bytes) throws IOException {
    this.root = Files.createDirectory(root);
    this.image = Path.of(root + ".img");
    Programs.run("truncate", "--size", bytes, image);
    Programs.run("mkfs.ext4", "-q", "-m", 0, "-b", BLOCK_SIZE, image);
    mount();
  }

  public Path root() {
    return root;
  }

  private void mount() {
    Programs.run("mount", "-o", MOUNT_OPTIONS, image, root);
  }

  /// Blocks all writes and syncs until [#thaw].
  public void freeze() {
    Programs.run("fsfreeze", "--freeze", root);
    frozen = true;
  }

  /// Makes every write wait for up to `delay`, until [#thaw]. The disk is frozen, and thaws at that
  /// interval for just long enough to admit the writes that are waiting.
  public void slowDown(Duration delay) {
    freeze();
    CountDownLatch stopped = new CountDownLatch(1);
    CompletableFuture<Void> stutter =
        Background.run(
            "stutter",
            () -> {
              while (!Uninterruptibles.awaitUninterruptibly(stopped, delay)) {
                Programs.run("xfs_io", "-x", "-c", "thaw", "-c", "freeze", root);
              }
            });
    stopStuttering =
        () -> {
          stopped.countDown();
          stutter.join();
        };
  }

  public void thaw() {
    stopStuttering.run();
    if (frozen) {
      Programs.run("fsfreeze", "--unfreeze", root);
      frozen = false;
    }
  }

  /// Drops everything that was not synced, and fails all I/O until [#remount].
  public void fail() {
    Programs.run("xfs_io", "-x", "-c", "shutdown", root);
  }

  /// Mounts the disk again, as a reboot does. No process may be using it.
  public void remount() {
    Programs.run("umount", root);
    mount();
  }

  /// Takes all free space, and any that is freed later, as another program's log file would.
  public void fill() {
    long bulk = root.toFile().getUsableSpace() - HEADROOM;
    try {
      Programs.run("fallocate", "--length", bulk, fillerFile());
    } catch (IllegalStateException full) {
      // The member took some space in the meantime. The file keeps the rest.
    }
    appendUntilFull();
    filling = true;
    filler = Background.run("filler", this::keepFull);
  }

  private void keepFull() {
    while (filling) {
      appendUntilFull();
      Uninterruptibles.sleepUninterruptibly(REFILL_INTERVAL);
    }
  }

  private void appendUntilFull() {
    try (OutputStream out = new FileOutputStream(fillerFile().toFile(), true)) {
      while (true) {
        out.write(new byte[BLOCK_SIZE]);
      }
    } catch (IOException full) {
      // No block is left.
    }
  }

  /// Returns the space that [#fill] took.
  public void free() {
    stopFilling();
    Programs.run("rm", fillerFile());
    // Otherwise, a later power cut could bring the file back.
    Programs.run("sync", root);
  }

  private void stopFilling() {
    filling = false;
    filler.join();
  }

  private Path fillerFile() {
    return root.resolve("filler");
  }

  /// Unmounts the disk, which must not be frozen.
  public void unmount() {
    stopFilling();
    Programs.run("umount", "--lazy", root);
  }
}
