// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.api.error.TransitError;

/** Aborts a command in the model, so that each rule reads as a list of requirements. */
final class Rejection extends Exception {
  private static final long serialVersionUID = 1;

  private final transient RefusalCode code;

  Rejection(RefusalCode code, Object... arguments) {
    super(code.format().message(arguments));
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
      case "VALUE_UNKNOWN" -> KvError.VALUE_UNKNOWN;
      case "ETAG_MISMATCH", "VALUE_EXISTS", "VALUE_MISSING" -> KvError.VERSION_MISMATCH;
      case "NO_EARLIER_VERSION" -> KvError.VERSION_UNKNOWN;
      case "STORAGE_KEY_ACTIVE", "RAFT_KEY_ACTIVE" -> CoreError.KEY_ACTIVE;
      case "KEY_HAS_CIPHERTEXTS" -> CoreError.KEY_IN_USE;
      case "KEY_REPLACED", "NO_ACTIVE_KEY", "KEY_ALREADY_ROTATED", "KEK_CHANGED" ->
          CoreError.KEY_REPLACED;
      case "WRITER_KEY_UNKNOWN", "WRITER_KEY_NOT_ADDED", "KEY_NOT_IN_RING" -> CoreError.KEY_UNKNOWN;
      case "SLOT_TAKEN" -> CoreError.SLOT_TAKEN;
      case "EPOCH_ROLLBACK" -> CoreError.EPOCH_ROLLBACK;
      case "WRITER_CLONED" -> CoreError.WRITER_CLONED;
      case "ALREADY_BOOTSTRAPPED" -> CoreError.KEY_CONFLICT;
      case "NOT_BOOTSTRAPPED" -> CoreError.NOT_BOOTSTRAPPED;
      case "KEY_EMPTY" -> CoreError.KEY_CONFLICT;
      case "KEY_ID_IN_USE", "KEY_BYTES_IN_USE", "REWRAP_DUPLICATE" -> CoreError.KEY_CONFLICT;
      case "KEY_RING_FULL" -> CoreError.KEY_RING_FULL;
      case "KEY_RING_CHANGED" -> CoreError.KEY_RING_CHANGED;
      case "TOKEN_INVALID" -> AccessError.TOKEN_UNKNOWN;
      case "TOKEN_EXISTS", "TOKEN_TOO_DEEP" -> CoreError.INPUT_MALFORMED;
      case "TOKEN_NOT_RENEWABLE" -> AccessError.TOKEN_NOT_RENEWABLE;
      case "PEOPLE_FULL" -> AccessError.PEOPLE_FULL;
      case "TOKENS_FULL" -> AccessError.TOKENS_FULL;
      case "CREATE_DENIED", "UPDATE_DENIED" -> RequestError.NOT_PERMITTED;
      case "CONDITION_REQUIRED" -> KvError.CONDITION_REQUIRED;
      case "METADATA_TOO_LARGE", "MOUNT_TYPE_FIXED" -> CoreError.INPUT_MALFORMED;
      case "MOUNT_PATH_IN_USE" -> AccessError.MOUNT_CONFLICT;
      case "MOUNT_UNKNOWN" -> AccessError.MOUNT_UNKNOWN;
      case "MOUNTS_FULL" -> AccessError.MOUNTS_FULL;
      case "ROLE_ID_IN_USE", "SECRET_ID_EXISTS", "NAME_IN_USE" -> CoreError.INPUT_MALFORMED;
      case "ROLE_UNKNOWN" -> LoginError.ROLE_UNKNOWN;
      case "ROLES_FULL" -> LoginError.ROLES_FULL;
      case "SECRET_ID_INVALID", "FLOW_COMPLETED" -> LoginError.LOGIN_FAILED;
      case "SECRET_IDS_FULL" -> LoginError.SECRET_IDS_FULL;
      case "TRANSIT_KEY_UNKNOWN" -> TransitError.TRANSIT_KEY_UNKNOWN;
      case "TRANSIT_DELETION_FORBIDDEN", "TRANSIT_VERSIONS_TRIMMED", "TRANSIT_VERSIONS_UNORDERED" ->
          CoreError.INPUT_MALFORMED;
      case "TRANSIT_KEYS_FULL" -> TransitError.TRANSIT_KEYS_FULL;
      case "POLICIES_FULL" -> AccessError.POLICIES_FULL;
      default -> throw new AssertionError("The model does not know " + code + ".");
    };
  }
}
