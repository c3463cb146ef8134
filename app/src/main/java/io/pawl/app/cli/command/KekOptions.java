// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.kek.KekSource;
import io.pawl.app.kek.Pin;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Options that locate the KEK, in a file or a PKCS#11 token, and the previous KEK during a
 * replacement.
 */
public final class KekOptions {
  @Option(
      names = "--kek-file",
      paramLabel = "FILE",
      description = "Key encryption key (KEK): a file of 32 raw bytes, readable only by you.")
  private @Nullable Path file;

  @Option(
      names = "--pkcs11-library",
      paramLabel = "FILE",
      description = "PKCS#11 library, for a KEK kept in an HSM or other PKCS#11 token.")
  private @Nullable Path library;

  @Option(
      names = "--pkcs11-slot",
      paramLabel = "SLOT",
      description = "Slot number of the PKCS#11 token.")
  private @Nullable Long slot;

  @Option(
      names = "--pkcs11-key",
      paramLabel = "LABEL",
      description = "Label of the KEK in the PKCS#11 token.")
  private @Nullable String label;

  @Option(
      names = "--pkcs11-pin-file",
      paramLabel = "FILE",
      description =
          "File containing the PIN, readable only by you. Default: the PIN in $PAWL_PKCS11_PIN.")
  private @Nullable Path pinFile;

  @Option(
      names = "--old-kek-file",
      paramLabel = "FILE",
      description = "Previous KEK file, needed until `pawl kek replace` has run.")
  private @Nullable Path oldFile;

  @Option(
      names = "--old-pkcs11-key",
      paramLabel = "LABEL",
      description = "Label of the previous KEK in the PKCS#11 token.")
  private @Nullable String oldLabel;

  /**
   * Returns the configured KEK source, without opening it.
   *
   * @throws IllegalArgumentException if the options are incomplete or conflict
   */
  public KekSource source() {
    KekSource current = source(file, label);
    KekSource old = source(oldFile, oldLabel);
    if (old instanceof KekSource.Unconfigured) {
      return current;
    }
    checkArgument(
        !(current instanceof KekSource.Unconfigured),
        "An old KEK was given without a new one. Add --kek-file or --pkcs11-key.");
    return new KekSource.Replacing(current, old);
  }

  private KekSource source(@Nullable Path kekFile, @Nullable String keyLabel) {
    checkArgument(
        kekFile == null || keyLabel == null,
        "A KEK cannot be both a file and a PKCS#11 key. Specify only one.");
    if (kekFile != null) {
      return new KekSource.InFile(kekFile);
    }
    if (keyLabel == null) {
      return new KekSource.Unconfigured();
    }
    if (library == null || slot == null) {
      throw new IllegalArgumentException(
          "A PKCS#11 key requires --pkcs11-library and --pkcs11-slot.");
    }
    return new KekSource.InToken(library, slot, keyLabel, pin());
  }

  private Pin pin() {
    if (pinFile != null) {
      return Pin.inFile(pinFile);
    }
    String pin = System.getenv("PAWL_PKCS11_PIN");
    checkArgument(pin != null, "No PKCS#11 PIN. Pass --pkcs11-pin-file or set PAWL_PKCS11_PIN.");
    return Pin.of(pin);
  }
}
