// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.state;

import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.KvError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to values. */
public enum KvRefusal implements RefusalCode {
  VALUE_UNKNOWN(1, 1, 0, KvError.VALUE_UNKNOWN, "%s does not exist."),
  ETAG_MISMATCH(2, 1, 2, KvError.VERSION_MISMATCH, "%s has ETag \"%d\", not \"%d\"."),
  VALUE_EXISTS(3, 1, 1, KvError.VERSION_MISMATCH, "%s already exists, with ETag \"%d\"."),
  VALUE_MISSING(4, 1, 1, KvError.VERSION_MISMATCH, "%s does not exist; expected ETag \"%d\"."),
  NO_EARLIER_VERSION(5, 1, 1, KvError.VERSION_UNKNOWN, "%s has no version before %d to restore."),
  CREATE_DENIED(
      8, 1, 0, AccessError.NOT_PERMITTED, "%s does not exist, and no policy grants create."),
  UPDATE_DENIED(9, 1, 0, AccessError.NOT_PERMITTED, "%s exists, and no policy grants update."),
  CONDITION_REQUIRED(10, 1, 0, KvError.CONDITION_REQUIRED, "cas_required is set for %s."),
  METADATA_TOO_LARGE(
      11,
      1,
      2,
      CoreError.INPUT_MALFORMED,
      "The custom_metadata of %s would exceed %d keys or %d bytes.");

  private final Format format;

  KvRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
