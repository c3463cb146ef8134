// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a node finds the key encryption key (KEK), which protects all of the cluster's other keys.
/// Every node needs the same one, and **the data is lost without it.** Nothing is read until the
/// KEK is used. Immutable.
public final class KekSource {
  /// Matches the scheme of a URI. It also matches invalid schemes, because a mistyped URI would
  /// otherwise be taken for a path. Errors quote paths, and a URI may contain a secret. A single
  /// letter does not match, because that is a drive on Windows.
  private static final Pattern SCHEME = Pattern.compile("([^/\\\\:]{2,}):");

  private final Supplier<? extends Kek> opener;
  private final boolean isReplacement;

  KekSource(Supplier<? extends Kek> opener) {
    this(opener, /* isReplacement= */ false);
  }

  private KekSource(Supplier<? extends Kek> opener, boolean isReplacement) {
    this.opener = opener;
    this.isReplacement = isReplacement;
  }

  /// A file that [#generate] has written. Only its owner may have access to it. If there is no such
  /// file, and the path looks like a key in Base64 or hex, using the source throws an
  /// [IllegalArgumentException] that does not quote the path.
  public static KekSource file(Path file) {
    requireNonNull(file);
    // The path is checked only on use, because the file may be generated in the meantime.
    return new KekSource(() -> KekLocation.ofFile(file).open());
  }

  /// Generates a KEK, and durably writes it to a new file with mode 0600. Do this once per cluster,
  /// and keep the file apart from the data directories and the backups.
  ///
  /// @throws Fault `KEK_EXISTS` if the file exists, or `KEK_UNAVAILABLE` if it cannot be written
  public static KekSource generate(Path file) {
    new KekLocation.InFile(file).generate();
    return file(file);
  }

  /// Parses the path of a file, a `pkcs11:` URI, the URL of a transit key or the ARN of a KMS key,
  /// as described in `docs/guides/kek.md`. A [Kek.Provider] on the class path can add a scheme of
  /// its own. With an ARN, a node starts only if the application depends on `io.pawl:pawl-kek-aws`.
  ///
  /// @throws IllegalArgumentException if a URI is malformed or incomplete, if no provider has its
  ///   scheme, or if the locator looks like the key itself in Base64 or hex, and names no file
  public static KekSource parse(String locator) {
    checkArgument(!locator.isEmpty(), "The KEK's locator is empty. Pass a path or a URI.");
    Matcher scheme = SCHEME.matcher(locator);
    if (!scheme.lookingAt() || KekLocation.SCHEMES.contains(scheme.group(1))) {
      return new KekSource(KekLocation.parse(locator)::open);
    }
    Kek.Provider provider = providerOf(scheme.group(1));
    return new KekSource(() ->
        requireNonNull(
            provider.open(locator),
            provider.getClass().getName() + " has returned null. It must throw instead."));
  }

  /// The messages quote only the scheme, because the rest of a locator may contain a secret.
  private static Kek.Provider providerOf(String scheme) {
    List<Kek.Provider> providers =
        ServiceLoader.load(Kek.Provider.class, Kek.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .filter(provider -> provider.scheme().equals(scheme))
            .toList();
    checkArgument(
        !providers.isEmpty(),
        "No KEK provider has the scheme '%s'. Built in: %s. Another must be listed in"
            + " META-INF/services/%s on the class path, so a shaded jar must merge those files."
            + " For a file, start the path with ./ instead.",
        scheme,
        String.join(", ", KekLocation.SCHEMES),
        Kek.Provider.class.getName());
    checkState(
        providers.size() == 1,
        "Several KEK providers have the same scheme: %s. Remove all but one from the class path.",
        providers.stream().map(provider -> provider.getClass().getName()).toList());
    return providers.getFirst();
  }

  /// Returns this KEK as the successor of another, which may be of a different kind. To replace a
  /// KEK:
  ///
  /// 1. Restart every node with `newKek.replacing(oldKek)`. The cluster still uses only the old
  ///    KEK, so this step can be rolled back. A node whose KEKs are swapped fails with
  ///    `KEKS_SWAPPED`.
  /// 2. Call [Keys#replaceKek()] until it succeeds. [Keys#kekStatus] then lists the old KEK as
  ///    released.
  /// 3. Restart every node with only `newKek`. Keep the old KEK for as long as you keep earlier
  ///    backups.
  ///
  /// @throws IllegalArgumentException if either KEK is itself a replacement
  public KekSource replacing(KekSource old) {
    checkArgument(
        !isReplacement && !old.isReplacement,
        "A node can have only one old KEK. Finish one replacement before you start the next.");
    return new KekSource(
        () -> KekLocation.Replacing.openBoth(this::open, old::open), /* isReplacement= */ true);
  }

  /// Reads the KEK's public fingerprint, by which [KekStatus] and errors name it. For a
  /// replacement, it is that of the new KEK.
  ///
  /// @throws Fault if the KEK is missing, malformed or insecure
  public String id() {
    try (Kek kek = open()) {
      return kek.id();
    }
  }

  Kek open() {
    return opener.get();
  }
}
