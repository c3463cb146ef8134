// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * TLS and authentication settings.
 *
 * @param tls the node's certificate and key, and the CA for client certificates; null to run
 *     without TLS
 * @param membersCa the CA for member certificates; null without TLS
 * @param operators the principals that may administer the cluster
 * @param insecure whether the node may listen on a non-loopback address without TLS
 * @param plainHttp a further address for the client API, for a proxy that terminates TLS (ADR
 *     0084); null for none
 * @param publicPort null for none
 */
public record Security(
    @Nullable TlsFiles tls,
    @Nullable Path membersCa,
    Set<String> operators,
    boolean insecure,
    @Nullable InetSocketAddress plainHttp,
    @Nullable PublicPort publicPort) {
  /** No TLS, and loopback addresses only. */
  public static final Security LOCAL = new Security(null, null, Set.of(), false);

  /** A further address for the client API, with a certificate from another CA (ADR 0084). */
  public record PublicPort(InetSocketAddress address, Path certificate, Path key) {}

  public Security {
    checkArgument(
        (tls == null) == (membersCa == null),
        "TLS requires both --members-ca and a certificate issued by that CA. To run without"
            + " TLS, unset PAWL_TLS_*.");
    checkArgument(
        tls != null || (plainHttp == null && publicPort == null),
        "%s requires TLS between the members. Add --tls-cert, --tls-key, --tls-ca and"
            + " --members-ca.",
        plainHttp == null ? "--public-http" : "--plain-http");
    operators = Set.copyOf(operators);
  }

  /** Creates settings without further ports. */
  public Security(
      @Nullable TlsFiles tls, @Nullable Path membersCa, Set<String> operators, boolean insecure) {
    this(tls, membersCa, operators, insecure, null, null);
  }
}
