// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of a store and its disk.
public enum StoreError implements Sentinel {
  STORE_UNSUPPORTED(
      Kind.ENVIRONMENT,
      "The storage engine is unavailable, or cannot read files written by another version.",
      "Select an available engine, which rebuilds the store, or run the version that wrote"
          + " it. --store or `NodeBuilder.store` selects the engine."),
  NATIVE_LIBRARY_UNAVAILABLE(
      Kind.ENVIRONMENT,
      "The storage engine cannot extract or load its native library.",
      "Use a directory that is writable, has free space and is not mounted noexec."
          + " If the library does not support this platform, use the engine mvstore."),
  DIRECTORY_UNWRITABLE(
      Kind.ENVIRONMENT,
      "The node cannot write to its data directory.",
      "Create the directory, and make the node's user its owner."
          + " If its file system is read-only, mount a writable volume there,"
          + " or add it to the ReadWritePaths of the systemd unit."),
  STORE_LOCKED(
      Kind.CONFLICT,
      "Another process is using this data directory.",
      "Stop the other process, or choose another data directory."),
  DIRECTORY_REPLACED(
      Kind.STORE_FAILED,
      "The data directory was moved, unmounted or mounted over while the node was using it.",
      "Keep both directories. Put the one with the node's data in place, and restart the process."
          + " Make the service wait for its volume."),
  STORE_CLOSED(
      Kind.STORE_FAILED,
      "The store is closed.",
      "Retry on another member, or after the node has restarted."),
  STORE_UNAVAILABLE(
      Kind.STORE_FAILED,
      "The store could not be read or written.",
      "Check the disk, its free space and the file permissions, then restart the node."),
  STORE_CORRUPTED(
      Kind.STORE_FAILED,
      "The store is corrupt.",
      "Retry on another member. This one repairs itself from its snapshot and log, or from"
          + " the other members. If it happens again, check its disk."),
  DISK_SPACE_LOW(
      Kind.NO_SPACE,
      "A member is low on disk space.",
      "Remove rows in small transactions, and then run `pawl compact` or call `Database.compact`."
          + " If a removal is refused, compact first. Wait a few seconds after each compaction, and"
          + " repeat until writes are accepted. If a compaction fails twice in a row or leaves"
          + " removals refused, or you need the rows, grow that member's disk or free up space on"
          + " it.");

  private final Definition definition;

  StoreError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
