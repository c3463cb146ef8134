// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of the KV secrets engine. */
public enum KvError implements Sentinel {
  VALUE_UNKNOWN(
      Kind.NOT_FOUND, "There is no value at this path.", "List the paths with `pawl list MOUNT/`."),
  CONDITION_REQUIRED(
      Kind.PRECONDITION_REQUIRED,
      "The value only accepts conditional writes.",
      "Name the version to replace. Over HTTP, use `If-Match`, `If-None-Match: *` or `cas`."),
  VERSION_MISMATCH(
      Kind.PRECONDITION_FAILED,
      "The value is not at the expected version.",
      "Read it again and retry."),
  VERSION_UNKNOWN(
      Kind.NOT_FOUND,
      "The value has no such version.",
      "List its versions with `pawl history`. Only the last ten are retained."),
  CHANGES_FORGOTTEN(
      Kind.GONE,
      "The changes since this revision have been compacted.",
      "Read the current values, then watch again from the current revision.");

  private final Definition definition;

  KvError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
