// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/** The refusals of the writer registry and the key ring. */
public enum CoreRefusal implements RefusalCode {
  KEY_REPLACED(6, 0, 2, CoreError.KEY_REPLACED, "Encrypted under key %d, but key %d is active."),
  NO_ACTIVE_KEY(7, 0, 1, CoreError.KEY_REPLACED, "Encrypted under key %d, but no key is active."),
  WRITER_KEY_UNKNOWN(
      20,
      0,
      2,
      CoreError.KEY_UNKNOWN,
      "Node %016x cannot register under key %d, which is unknown, retired or from a backup."),
  WRITER_KEY_NOT_ADDED(
      21,
      0,
      2,
      CoreError.KEY_UNKNOWN,
      "Node %016x cannot register under key %d, which this command does not add."),
  // The registry's refusals take the node, key and epoch, then the slot's owner and last epoch.
  SLOT_TAKEN(
      22,
      0,
      5,
      CoreError.SLOT_TAKEN,
      "Node %016x cannot register under key %d: its slot belongs to node %4$016x."),
  EPOCH_ROLLBACK(
      23,
      0,
      5,
      CoreError.EPOCH_ROLLBACK,
      "Node %016x requested epoch %3$d under key %2$d, but has already registered epoch %5$d."),
  WRITER_CLONED(
      24,
      0,
      5,
      CoreError.WRITER_CLONED,
      "Another incarnation of node %016x has already registered epoch %3$d under key %2$d."),
  ALREADY_BOOTSTRAPPED(
      40,
      0,
      2,
      CoreError.ALREADY_BOOTSTRAPPED,
      "The cluster already has keys: %d for storage and %d for Raft."),
  NOT_BOOTSTRAPPED(41, 0, 0, CoreError.NOT_BOOTSTRAPPED, "There is no key ring to change."),
  KEY_EMPTY(42, 0, 1, CoreError.KEY_SIZE, "Wrapped key %d is empty."),
  KEY_ID_IN_USE(43, 0, 1, CoreError.KEY_CONFLICT, "Key id %d is already in use."),
  KEY_BYTES_IN_USE(44, 0, 2, CoreError.KEY_CONFLICT, "Wrapped key %d is identical to key %d."),
  ROTATION_UNSUPPORTED(
      45, 0, 2, CoreError.ENTRY_SUBTAG_UNKNOWN, "Unsupported rotation kind %d for key %d."),
  KEY_RING_FULL(
      46, 0, 1, CoreError.KEY_RING_FULL, "The key ring already has the maximum of %d keys."),
  KEY_RING_CHANGED(
      47,
      0,
      2,
      CoreError.KEY_RING_CHANGED,
      "The key ring changed during the rewrap: %d keys were rewrapped, and it has %d."),
  REWRAP_DUPLICATE(48, 0, 0, CoreError.KEY_CONFLICT, "Two of the rewrapped keys are identical."),
  KEY_NOT_IN_RING(130, 0, 1, CoreError.KEY_UNKNOWN, "Key %d is not in the key ring."),
  STORAGE_KEY_ACTIVE(
      131, 0, 1, CoreError.KEY_ACTIVE, "Key %d is active. Run `pawl rotate --purpose storage`."),
  RAFT_KEY_ACTIVE(
      132, 0, 1, CoreError.KEY_ACTIVE, "Key %d is active. Run `pawl rotate --purpose raft`."),
  KEY_HAS_CIPHERTEXTS(133, 0, 2, CoreError.KEY_IN_USE, "Key %d still encrypts %d ciphertexts."),
  KEY_ALREADY_ROTATED(134, 0, 1, CoreError.KEY_REPLACED, "Key %d is no longer active.");

  private final Format format;

  CoreRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
