// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.state.model;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.Result;

/** Aborts a command in the model, so that each rule reads as a list of requirements. */
final class Rejection extends Exception {
  private static final long serialVersionUID = 1;

  private final transient RefusalCode code;

  Rejection(RefusalCode code, Object... arguments) {
    super(code.message(arguments));
    this.code = code;
  }

  static void require(boolean condition, RefusalCode code, Object... arguments) throws Rejection {
    if (!condition) {
      throw new Rejection(code, arguments);
    }
  }

  RefusalCode code() {
    return code;
  }

  Result toResult() {
    return new Result.Refused(sentinel(), requireNonNull(getMessage()));
  }

  private Sentinel sentinel() {
    return switch (code.toString()) {
      case "VALUE_UNKNOWN" -> Sentinel.VALUE_UNKNOWN;
      case "ETAG_MISMATCH", "VALUE_EXISTS", "VALUE_MISSING" -> Sentinel.VERSION_MISMATCH;
      case "NO_EARLIER_VERSION" -> Sentinel.VERSION_UNKNOWN;
      case "STORAGE_KEY_ACTIVE", "RAFT_KEY_ACTIVE" -> Sentinel.KEY_ACTIVE;
      case "KEY_HAS_CIPHERTEXTS" -> Sentinel.KEY_IN_USE;
      case "KEY_REPLACED", "NO_ACTIVE_KEY", "KEY_ALREADY_ROTATED" -> Sentinel.KEY_REPLACED;
      case "WRITER_KEY_UNKNOWN", "WRITER_KEY_NOT_ADDED", "KEY_NOT_IN_RING" -> Sentinel.KEY_UNKNOWN;
      case "SLOT_TAKEN" -> Sentinel.SLOT_TAKEN;
      case "EPOCH_ROLLBACK" -> Sentinel.EPOCH_ROLLBACK;
      case "WRITER_CLONED" -> Sentinel.WRITER_CLONED;
      case "ALREADY_BOOTSTRAPPED" -> Sentinel.ALREADY_BOOTSTRAPPED;
      case "NOT_BOOTSTRAPPED" -> Sentinel.NOT_BOOTSTRAPPED;
      case "KEY_EMPTY" -> Sentinel.KEY_SIZE;
      case "KEY_ID_IN_USE", "KEY_BYTES_IN_USE", "REWRAP_DUPLICATE" -> Sentinel.KEY_CONFLICT;
      case "ROTATION_UNSUPPORTED" -> Sentinel.ENTRY_SUBTAG_UNKNOWN;
      case "KEY_RING_FULL" -> Sentinel.KEY_RING_FULL;
      case "KEY_RING_CHANGED" -> Sentinel.KEY_RING_CHANGED;
      case "TOKEN_INVALID" -> Sentinel.TOKEN_UNKNOWN;
      case "TOKEN_EXISTS", "TOKEN_TOO_DEEP" -> Sentinel.INPUT_MALFORMED;
      case "TOKEN_NOT_RENEWABLE" -> Sentinel.TOKEN_NOT_RENEWABLE;
      case "TOKENS_FULL" -> Sentinel.TOKENS_FULL;
      case "CREATE_DENIED", "UPDATE_DENIED" -> Sentinel.NOT_PERMITTED;
      case "CONDITION_REQUIRED" -> Sentinel.CONDITION_REQUIRED;
      case "METADATA_TOO_LARGE", "MOUNT_TYPE_FIXED" -> Sentinel.INPUT_MALFORMED;
      case "MOUNT_PATH_IN_USE" -> Sentinel.MOUNT_CONFLICT;
      case "MOUNT_UNKNOWN" -> Sentinel.MOUNT_UNKNOWN;
      case "MOUNTS_FULL" -> Sentinel.MOUNTS_FULL;
      case "ROLE_ID_IN_USE", "SECRET_ID_EXISTS", "NAME_IN_USE" -> Sentinel.INPUT_MALFORMED;
      case "ROLE_UNKNOWN" -> Sentinel.ROLE_UNKNOWN;
      case "ROLES_FULL" -> Sentinel.ROLES_FULL;
      case "SECRET_ID_INVALID", "FLOW_COMPLETED" -> Sentinel.LOGIN_FAILED;
      case "SECRET_IDS_FULL" -> Sentinel.SECRET_IDS_FULL;
      case "TRANSIT_KEY_UNKNOWN" -> Sentinel.TRANSIT_KEY_UNKNOWN;
      case "TRANSIT_DELETION_FORBIDDEN", "TRANSIT_VERSIONS_TRIMMED", "TRANSIT_VERSIONS_UNORDERED" ->
          Sentinel.INPUT_MALFORMED;
      case "TRANSIT_KEYS_FULL" -> Sentinel.TRANSIT_KEYS_FULL;
      case "POLICIES_FULL" -> Sentinel.POLICIES_FULL;
      default -> throw new AssertionError("The model does not know " + code + ".");
    };
  }
}
