// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The notebook's own errors. */
enum NoteError implements Sentinel {
  NOTE_UNKNOWN(Kind.NOT_FOUND, "There is no such note.", "Check the title.");

  private final Definition definition;

  NoteError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
