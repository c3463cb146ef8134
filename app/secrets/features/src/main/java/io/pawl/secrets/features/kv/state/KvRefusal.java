// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.KvError;

/** The refusals of changes to values. */
public enum KvRefusal implements RefusalCode {
  VALUE_UNKNOWN(code(1).withNames("name"), KvError.VALUE_UNKNOWN, "{name} does not exist."),
  ETAG_MISMATCH(
      code(2).withNames("name").withNumbers("actual", "expected"),
      KvError.VERSION_MISMATCH,
      "{name} has ETag \"{actual}\", not \"{expected}\"."),
  VALUE_EXISTS(
      code(3).withNames("name").withNumbers("actual"),
      KvError.VERSION_MISMATCH,
      "{name} already exists, with ETag \"{actual}\"."),
  VALUE_MISSING(
      code(4).withNames("name").withNumbers("expected"),
      KvError.VERSION_MISMATCH,
      "{name} does not exist; expected ETag \"{expected}\"."),
  NO_EARLIER_VERSION(
      code(5).withNames("name").withNumbers("version"),
      KvError.VERSION_UNKNOWN,
      "{name} has no version before {version} to restore."),
  CREATE_DENIED(
      code(8).withNames("name"),
      RequestError.NOT_PERMITTED,
      "{name} does not exist, and no policy grants create."),
  UPDATE_DENIED(
      code(9).withNames("name"),
      RequestError.NOT_PERMITTED,
      "{name} exists, and no policy grants update."),
  CONDITION_REQUIRED(
      code(10).withNames("name"), KvError.CONDITION_REQUIRED, "{name} has cas_required set."),
  METADATA_TOO_LARGE(
      code(11).withNames("name").withNumbers("maxKeys", "maxBytes"),
      CoreError.INPUT_MALFORMED,
      "The custom_metadata of {name} would exceed {maxKeys} keys or {maxBytes} bytes.");

  private final Format format;

  KvRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
