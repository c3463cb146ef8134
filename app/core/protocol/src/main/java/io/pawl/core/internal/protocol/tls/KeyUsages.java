// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Tells an operator's certificate from a member's. Both come from the same CA, but only a member's
/// allows server authentication.
public final class KeyUsages {
  // The object identifiers of extended key usages, from RFC 5280.
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private KeyUsages() {}

  /// Returns whether a certificate's extended key usage allows server authentication, as a member's
  /// must. A certificate without that extension allows every usage.
  public static boolean allowsServer(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.contains(SERVER_AUTH) || usages.contains(ANY_USAGE);
    } catch (CertificateParsingException _) {
      return false;
    }
  }
}
