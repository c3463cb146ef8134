// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.state;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to values. */
public enum KvRefusal implements RefusalCode {
  VALUE_UNKNOWN(1, 1, 0, Sentinel.VALUE_UNKNOWN, "%s does not exist."),
  ETAG_MISMATCH(2, 1, 2, Sentinel.VERSION_MISMATCH, "%s has ETag \"%d\", not \"%d\"."),
  VALUE_EXISTS(3, 1, 1, Sentinel.VERSION_MISMATCH, "%s already exists, with ETag \"%d\"."),
  VALUE_MISSING(4, 1, 1, Sentinel.VERSION_MISMATCH, "%s does not exist; expected ETag \"%d\"."),
  NO_EARLIER_VERSION(5, 1, 1, Sentinel.VERSION_UNKNOWN, "%s has no version before %d to restore."),
  CREATE_DENIED(8, 1, 0, Sentinel.NOT_PERMITTED, "%s does not exist, and no policy grants create."),
  UPDATE_DENIED(9, 1, 0, Sentinel.NOT_PERMITTED, "%s exists, and no policy grants update."),
  CONDITION_REQUIRED(10, 1, 0, Sentinel.CONDITION_REQUIRED, "cas_required is set for %s."),
  METADATA_TOO_LARGE(
      11,
      1,
      2,
      Sentinel.INPUT_MALFORMED,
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
