// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.api.tls.Credentials;
import io.pawl.app.api.tls.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** TLS options for client commands and nodes. If none is given, TLS is disabled. */
public final class TlsOptions {
  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "Certificate chain to present (PEM). Default: $PAWL_TLS_CERT.")
  private @Nullable Path cert;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "Private key for --tls-cert (PEM). Default: $PAWL_TLS_KEY.")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description =
          "CA certificates to trust (PEM): the members' CA for client commands, the clients' CA"
              + " for `pawl serve`. Default: $PAWL_TLS_CA.")
  private @Nullable Path ca;

  /**
   * Returns a client's TLS context, or null if TLS is disabled. The CA alone is enough, because a
   * client can authenticate with a token instead of a certificate.
   */
  public @Nullable SSLContext context() {
    if (ca != null && cert == null && key == null) {
      return Credentials.trusting(ca);
    }
    TlsFiles files = files();
    return files == null ? null : Credentials.of(files).context();
  }

  boolean hasCertificate() {
    return cert != null;
  }

  /** Returns the configured files, or null if TLS is disabled. */
  public @Nullable TlsFiles files() {
    if (cert != null && key != null && ca != null) {
      return new TlsFiles(cert, key, List.of(ca));
    }
    checkArgument(
        cert == null && key == null && ca == null,
        "--tls-cert, --tls-key and --tls-ca must be specified together.");
    return null;
  }
}
