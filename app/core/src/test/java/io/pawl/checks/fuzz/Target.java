// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import com.google.common.base.Ascii;
import io.pawl.adapters.ratis.authentication.SegmentTarget;
import io.pawl.adapters.ratis.relay.RelayTarget;
import java.io.IOException;
import java.nio.file.Path;

/// Every [FuzzTarget].
enum Target {
  ENTRY(scratch -> new EntryTarget()),
  CLAIM(scratch -> new ClaimTarget()),
  SEALED(scratch -> new SealedTarget()),
  ROW(scratch -> new RowTarget()),
  ENVELOPE(scratch -> new EnvelopeTarget()),
  RELAY(scratch -> new RelayTarget()),
  SEGMENT(SegmentTarget::new),
  SNAPSHOT(SnapshotTarget::new),
  IDENTITY(IdentityTarget::new),
  JSON(scratch -> new JsonTarget()),
  PEM(PemTarget::new);

  private interface Factory {
    FuzzTarget create(Path scratch) throws IOException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The factories capture nothing.
  private final Factory factory;

  Target(Factory factory) {
    this.factory = factory;
  }

  /// Creates the target.
  ///
  /// @param scratch an empty directory for its files
  FuzzTarget create(Path scratch) throws IOException {
    return factory.create(scratch);
  }

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
