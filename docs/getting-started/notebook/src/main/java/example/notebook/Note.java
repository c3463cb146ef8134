// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/** A note as it is replicated and stored: a title, and an envelope with the encrypted content. */
record Note(String title, Bytes envelope) {
  Note {
    // A command must not throw while it is applied, because that would halt every member.
    var unused = Envelope.decode(envelope).orElseThrow();
  }

  /** Binds an envelope to a title, so that it cannot be passed off as another note's. */
  static Bytes context(String title) {
    return Bytes.utf8("note|" + title);
  }

  BoundEnvelope content() {
    return new BoundEnvelope(title, envelope, context(title));
  }

  ByteWriter writeTo(ByteWriter out) {
    return out.string(title).blob(envelope);
  }

  static Note read(ByteReader in) {
    return new Note(in.string("title"), in.blob("envelope"));
  }
}
