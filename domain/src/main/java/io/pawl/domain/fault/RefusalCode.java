// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Arrays;
import java.util.Locale;

/**
 * The reasons for which a command can be refused at apply time.
 *
 * <p>Each has a code, and takes a fixed number of names followed by a fixed number of integers.
 * These are part of the replicated state: never change them, and never reuse a code. The sentinel
 * and the message are not stored, so the message can be reworded at any time.
 */
public enum RefusalCode {
  VALUE_UNKNOWN(1, 1, 0, Sentinel.VALUE_UNKNOWN, "%s does not exist."),
  ETAG_MISMATCH(2, 1, 2, Sentinel.VERSION_MISMATCH, "%s has ETag \"%d\", not \"%d\"."),
  VALUE_EXISTS(3, 1, 1, Sentinel.VERSION_MISMATCH, "%s already exists, with ETag \"%d\"."),
  VALUE_MISSING(4, 1, 1, Sentinel.VERSION_MISMATCH, "%s does not exist; expected ETag \"%d\"."),
  NO_EARLIER_VERSION(5, 1, 1, Sentinel.VERSION_UNKNOWN, "%s has no version before %d to restore."),
  KEY_REPLACED(6, 0, 2, Sentinel.KEY_REPLACED, "Encrypted under key %d, but key %d is active."),
  NO_ACTIVE_KEY(7, 0, 1, Sentinel.KEY_REPLACED, "Encrypted under key %d, but no key is active."),
  CREATE_DENIED(8, 1, 0, Sentinel.NOT_PERMITTED, "%s does not exist, and no policy grants create."),
  UPDATE_DENIED(9, 1, 0, Sentinel.NOT_PERMITTED, "%s exists, and no policy grants update."),
  CONDITION_REQUIRED(10, 1, 0, Sentinel.CONDITION_REQUIRED, "cas_required is set for %s."),
  METADATA_TOO_LARGE(
      11,
      1,
      2,
      Sentinel.INPUT_MALFORMED,
      "The custom_metadata of %s would exceed %d keys or %d bytes."),

  WRITER_KEY_UNKNOWN(
      20,
      0,
      2,
      Sentinel.KEY_UNKNOWN,
      "Node %016x cannot register under key %d, which is unknown, retired or from a backup."),
  WRITER_KEY_NOT_ADDED(
      21,
      0,
      2,
      Sentinel.KEY_UNKNOWN,
      "Node %016x cannot register under key %d, which this command does not add."),

  // The registry's refusals take the node, key and epoch, then the slot's owner and last epoch.
  SLOT_TAKEN(
      22,
      0,
      5,
      Sentinel.SLOT_TAKEN,
      "Node %016x cannot register under key %d: its slot belongs to node %4$016x."),
  EPOCH_ROLLBACK(
      23,
      0,
      5,
      Sentinel.EPOCH_ROLLBACK,
      "Node %016x requested epoch %3$d under key %2$d, but has already registered epoch %5$d."),
  WRITER_CLONED(
      24,
      0,
      5,
      Sentinel.WRITER_CLONED,
      "Another incarnation of node %016x has already registered epoch %3$d under key %2$d."),

  ALREADY_BOOTSTRAPPED(
      40,
      0,
      2,
      Sentinel.ALREADY_BOOTSTRAPPED,
      "The cluster already has keys: %d for storage and %d for Raft."),
  NOT_BOOTSTRAPPED(41, 0, 0, Sentinel.NOT_BOOTSTRAPPED, "There is no key ring to change."),
  KEY_EMPTY(42, 0, 1, Sentinel.KEY_SIZE, "Wrapped key %d is empty."),
  KEY_ID_IN_USE(43, 0, 1, Sentinel.KEY_CONFLICT, "Key id %d is already in use."),
  KEY_BYTES_IN_USE(44, 0, 2, Sentinel.KEY_CONFLICT, "Wrapped key %d is identical to key %d."),
  ROTATION_UNSUPPORTED(
      45, 0, 2, Sentinel.ENTRY_SUBTAG_UNKNOWN, "Unsupported rotation kind %d for key %d."),
  KEY_RING_FULL(
      46, 0, 1, Sentinel.KEY_RING_FULL, "The key ring already has the maximum of %d keys."),
  KEY_RING_CHANGED(
      47,
      0,
      2,
      Sentinel.KEY_RING_CHANGED,
      "The key ring changed during the rewrap: %d keys were rewrapped, and it has %d."),
  REWRAP_DUPLICATE(48, 0, 0, Sentinel.KEY_CONFLICT, "Two of the rewrapped keys are identical."),

  TOKEN_INVALID(
      60, 0, 0, Sentinel.TOKEN_UNKNOWN, "The token has expired, or has been revoked or used up."),
  TOKEN_EXISTS(61, 0, 0, Sentinel.INPUT_MALFORMED, "A token with this secret already exists."),
  TOKEN_NOT_RENEWABLE(
      62, 0, 0, Sentinel.TOKEN_NOT_RENEWABLE, "The token was created as not renewable."),
  TOKEN_TOO_DEEP(
      63,
      0,
      1,
      Sentinel.INPUT_MALFORMED,
      "A chain of child tokens must not be longer than %d. Create an orphan instead."),
  TOKENS_FULL(64, 0, 1, Sentinel.TOKENS_FULL, "The principal's tokens would exceed %d bytes."),

  POLICIES_FULL(70, 0, 1, Sentinel.POLICIES_FULL, "The policies would exceed %d bytes."),

  MOUNT_PATH_IN_USE(
      80, 1, 0, Sentinel.MOUNT_CONFLICT, "%s is, contains or lies within an existing mount."),
  MOUNTS_FULL(81, 0, 1, Sentinel.MOUNTS_FULL, "%d mounts have already been added."),
  MOUNT_UNKNOWN(82, 1, 0, Sentinel.MOUNT_UNKNOWN, "The mount at %s has been removed."),
  MOUNT_TYPE_FIXED(
      83,
      1,
      0,
      Sentinel.INPUT_MALFORMED,
      "The type of %s cannot change, except from KV version 1 to 2."),

  ROLES_FULL(
      100, 0, 1, Sentinel.ROLES_FULL, "The roles and login configurations would exceed %d bytes."),
  ROLE_ID_IN_USE(
      101, 0, 0, Sentinel.INPUT_MALFORMED, "Another role of this mount has this role ID."),
  ROLE_UNKNOWN(102, 0, 0, Sentinel.ROLE_UNKNOWN, "The role does not exist."),
  // Contains Vault's phrase, and does not reveal which half of the credential is wrong.
  SECRET_ID_INVALID(110, 0, 0, Sentinel.LOGIN_FAILED, "Login failed: invalid role or secret ID."),
  SECRET_ID_EXISTS(111, 0, 0, Sentinel.INPUT_MALFORMED, "The role already has this secret ID."),
  SECRET_IDS_FULL(
      112, 0, 1, Sentinel.SECRET_IDS_FULL, "The role's secret IDs would exceed %d bytes."),

  // Vault's clients look for the phrases that these start with.
  TRANSIT_KEY_UNKNOWN(120, 0, 0, Sentinel.TRANSIT_KEY_UNKNOWN, "encryption key not found."),
  TRANSIT_DELETION_FORBIDDEN(
      121,
      0,
      0,
      Sentinel.INPUT_MALFORMED,
      "deletion is not allowed for this key. Set deletion_allowed in its config first."),

  TRANSIT_VERSIONS_TRIMMED(
      122,
      0,
      1,
      Sentinel.INPUT_MALFORMED,
      "min_available_version cannot be lowered: the versions below %d have been destroyed."),
  TRANSIT_VERSIONS_UNORDERED(
      123,
      0,
      4,
      Sentinel.INPUT_MALFORMED,
      "min_available_version (%d), min_decryption_version (%d), min_encryption_version (%d) and"
          + " latest_version (%d) must be in ascending order. min_encryption_version may be 0 until the key is trimmed."),
  TRANSIT_KEYS_FULL(
      124, 0, 1, Sentinel.TRANSIT_KEYS_FULL, "The mount's keys would exceed %d bytes."),

  KEY_NOT_IN_RING(130, 0, 1, Sentinel.KEY_UNKNOWN, "Key %d is not in the key ring."),
  STORAGE_KEY_ACTIVE(
      131, 0, 1, Sentinel.KEY_ACTIVE, "Key %d is active. Run `pawl rotate --purpose storage`."),
  RAFT_KEY_ACTIVE(
      132, 0, 1, Sentinel.KEY_ACTIVE, "Key %d is active. Run `pawl rotate --purpose raft`."),
  KEY_HAS_CIPHERTEXTS(133, 0, 2, Sentinel.KEY_IN_USE, "Key %d still encrypts %d ciphertexts."),
  KEY_ALREADY_ROTATED(134, 0, 1, Sentinel.KEY_REPLACED, "Key %d is no longer active.");

  private static final ImmutableMap<Integer, RefusalCode> BY_CODE =
      Maps.uniqueIndex(Arrays.asList(values()), RefusalCode::code);

  private final int code;
  private final int nameCount;
  private final int numberCount;
  private final Sentinel sentinel;
  private final String template;

  RefusalCode(int code, int nameCount, int numberCount, Sentinel sentinel, String template) {
    this.code = code;
    this.nameCount = nameCount;
    this.numberCount = numberCount;
    this.sentinel = sentinel;
    this.template = template;
  }

  /**
   * Returns the constant that is stored as {@code code}.
   *
   * @throws IllegalArgumentException the code is unknown
   */
  public static RefusalCode of(int code) {
    RefusalCode refusal = BY_CODE.get(code);
    checkArgument(refusal != null, "Unknown refusal code %s.", code);
    return refusal;
  }

  public int code() {
    return code;
  }

  public int nameCount() {
    return nameCount;
  }

  public int numberCount() {
    return numberCount;
  }

  public Sentinel sentinel() {
    return sentinel;
  }

  /** Formats the message. The arguments are the names, followed by the numbers. */
  public String message(Object... arguments) {
    return String.format(Locale.ROOT, template, arguments);
  }
}
