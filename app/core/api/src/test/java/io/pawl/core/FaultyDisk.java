// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.replica.Programs;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Makes a node's reads fail with `EIO`, including those of native code. It has one fault at a
/// time, and needs Linux and gcc.
final class FaultyDisk implements AutoCloseable {
  static final int SECTOR = 4096;

  private static final long EVERY_FILE = 0;

  private final TestNode node;
  private final Path rule;
  private final ResourceStack pinned = new ResourceStack();

  /// Takes effect at the node's next start, which is in a child process.
  FaultyDisk(TestNode node) throws IOException {
    Path home = Files.createTempDirectory(node.home(), "faulty-disk");
    Path library = Programs.compileLibrary("faulty-disk.c", home);
    this.node = node;
    this.rule = home.resolve("rule");
    node.runsInChildProcess = true;
    node.environment =
        Map.of(
            "LD_PRELOAD",
            library.toString(),
            "FAULTY_DISK_ROOT",
            node.data().toRealPath().toString(),
            "FAULTY_DISK_RULE",
            rule.toString());
  }

  /// Makes the sector at an offset unreadable, until the file is replaced.
  void loseSector(Path file, long offset) throws IOException {
    failSector(file, offset, 1, Long.MAX_VALUE);
  }

  /// Fails some reads of the sector at an offset. Each process numbers them from 1.
  void failSector(Path file, long offset, long first, long last) throws IOException {
    long start = offset - offset % SECTOR;
    fail(pinInode(file), start, start + SECTOR, first, last);
  }

  void loseEverySector(Path file) throws IOException {
    fail(pinInode(file), 0, Long.MAX_VALUE, 1, Long.MAX_VALUE);
  }

  /// Returns a file's inode, and keeps another file from getting it.
  private long pinInode(Path file) throws IOException {
    pinned.add(Files.newInputStream(file));
    return (Long) Files.getAttribute(file, "unix:ino");
  }

  void failEveryRead() throws IOException {
    fail(EVERY_FILE, 0, Long.MAX_VALUE, 1, Long.MAX_VALUE);
  }

  private void fail(long inode, long start, long end, long first, long last) throws IOException {
    heal();
    Files.createSymbolicLink(
        rule, Path.of("%s %s %s %s %s".formatted(inode, start, end, first, last)));
  }

  void heal() throws IOException {
    Files.deleteIfExists(rule);
  }

  /// Heals the disk. The node's next start is in this JVM.
  @Override
  public void close() throws IOException {
    heal();
    pinned.close();
    node.runsInChildProcess = false;
    node.environment = Map.of();
  }
}
