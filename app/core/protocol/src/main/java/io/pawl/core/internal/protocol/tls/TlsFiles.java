// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.nio.file.Path;
import java.util.List;

/**
 * The PEM files of a node or a client.
 *
 * @param certificate the leaf certificate, followed by any intermediate CAs
 * @param key the certificate's unencrypted private key
 * @param authorities the CAs to trust
 */
public record TlsFiles(Path certificate, Path key, List<Path> authorities) {
  public TlsFiles {
    authorities = List.copyOf(authorities);
  }

  /** Returns a copy that trusts the given CAs instead. */
  public TlsFiles withAuthorities(Path... cas) {
    return new TlsFiles(certificate, key, List.of(cas));
  }
}
