// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of a key encryption key.
public enum KekError implements Sentinel {
  KEK_REQUIRED(
      Kind.ENVIRONMENT,
      "A key encryption key (KEK) is required.",
      "Pass the cluster's KEK to --kek or `NodeBuilder.kek`."),
  KEK_INSECURE(
      Kind.ENVIRONMENT,
      "Other users could read or replace the KEK or its PIN.",
      "A KEK or PIN file must be a regular file with mode 0600 or stricter, or 0640 if root owns"
          + " it. A PKCS#11 key must be sensitive and not extractable. A key service must support"
          + " associated data."),
  KEK_MALFORMED(
      Kind.ENVIRONMENT,
      "The KEK is not exactly 32 raw bytes.",
      "Use a file of 32 random bytes, without a trailing newline. `pawl kek generate` and"
          + " `KekSource.generate` write such a file."),
  KEK_EXISTS(
      Kind.CONFLICT,
      "The KEK file already exists.",
      "Choose another file name. Overwriting a KEK would destroy every key that it has wrapped."),
  KEK_MISMATCH(
      Kind.DEPENDENCY_FAILED,
      "The KEK cannot unwrap this cluster's keys.",
      "Use the KEK that wrapped the keys. While replacing a KEK, configure both the new and"
          + " the old one. To pass both, use `KekSource.replacing`, or --kek NEW --old-kek OLD."
          + " `pawl kek check` shows a KEK's ID."),
  KEKS_SWAPPED(
      Kind.DEPENDENCY_FAILED,
      "The new and the old KEK do not fit the cluster's record of its KEKs, so they may be swapped.",
      "Keep both KEKs. To replace a KEK, configure one that the cluster has never used as"
          + " the new one, and the KEK that the cluster needs as the old one. Otherwise, configure"
          + " only the KEK that the cluster needs. To pass both, use `KekSource.replacing`, or"
          + " --kek NEW --old-kek OLD. `pawl kek check` shows a KEK's ID."),
  KEK_UNAVAILABLE(
      Kind.DEPENDENCY_FAILED,
      "The KEK file, PKCS#11 token or key service is unavailable.",
      "Check the KEK's file, device or service, and the PIN or token for it. A running node"
          + " retries automatically; retry any other operation yourself.");

  private final Definition definition;

  KekError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
