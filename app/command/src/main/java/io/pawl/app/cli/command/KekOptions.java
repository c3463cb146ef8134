// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.kek.KekLocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options that locate the key encryption key (KEK), and the previous KEK during a replacement.
public final class KekOptions {
  @Option(
      names = "--kek",
      paramLabel = "KEK",
      description = {
        "Key encryption key (KEK): a file from `pawl kek generate`, or one of these URIs:",
        "arn:aws:kms:REGION:ACCOUNT:key/ID",
        "https://HOST/v1/MOUNT/keys/NAME?token-file=FILE&ca-file=FILE",
        "pkcs11:slot-id=N;object=LABEL?module-path=FILE&pin-source=FILE"
      })
  private @Nullable KekLocation current;

  @Option(
      names = "--old-kek",
      paramLabel = "KEK",
      description = "Previous KEK, needed until `pawl kek replace` has succeeded.")
  private @Nullable KekLocation old;

  /// Returns where the KEK is, without opening it.
  ///
  /// @throws IllegalArgumentException if the options are incomplete
  public KekLocation location() {
    if (current == null) {
      checkArgument(old == null, "An old KEK was given without a new one. Add --kek.");
      return new KekLocation.Unconfigured();
    }
    return old == null ? current : new KekLocation.Replacing(current, old);
  }
}
