// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * Where a node finds the key encryption key (KEK), which protects all of the cluster's other keys.
 * Every node needs the same one, and <b>the data is lost without it.</b> Nothing is read until a
 * node starts. Immutable.
 */
public final class KekSource {
  private final Supplier<? extends Kek> opener;

  KekSource(Supplier<? extends Kek> opener) {
    this.opener = opener;
  }

  /** A file that {@link #generate} has written. Only its owner may have access to it. */
  public static KekSource file(Path file) {
    return new KekSource(new KekLocation.InFile(requireNonNull(file))::open);
  }

  /**
   * Generates a KEK, and durably writes it to a new file with mode 0600. Do this once per cluster,
   * and keep the file apart from the data directories and the backups.
   *
   * @throws Fault {@code KEK_EXISTS} if the file exists, or {@code KEK_UNAVAILABLE} if it cannot be
   *     written
   */
  public static KekSource generate(Path file) {
    new KekLocation.InFile(file).generate();
    return file(file);
  }

  /**
   * Parses the path of a file, a {@code pkcs11:} URI, the URL of a transit key or the ARN of a KMS
   * key, as described in {@code docs/how-to/kek.md}. A {@link Kek.Provider} on the class path can
   * add a scheme of its own.
   *
   * @throws IllegalArgumentException if a URI is malformed or incomplete
   */
  public static KekSource parse(String locator) {
    List<Kek.Provider> providers =
        ServiceLoader.load(Kek.Provider.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(provider -> locator.startsWith(provider.scheme() + ":"))
            .toList();
    checkState(
        providers.size() <= 1,
        "Several KEK providers have the same scheme: %s. Remove all but one from the class path.",
        providers.stream().map(provider -> provider.getClass().getName()).toList());
    return providers.isEmpty()
        ? new KekSource(KekLocation.parse(locator)::open)
        : new KekSource(() -> providers.get(0).open(locator));
  }

  /**
   * Returns this KEK as the successor of another, which may be of a different kind. To replace a
   * KEK, restart every node with both, call {@link Keys#rewrap}, and then restart every node with
   * only the new one.
   */
  public KekSource replacing(KekSource old) {
    requireNonNull(old);
    return new KekSource(() -> KekLocation.Replacing.openBoth(this::open, old::open));
  }

  Kek open() {
    return opener.get();
  }
}
