// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.transport;

import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/// Mutual TLS on the member port. Ratis' own TLS settings do not accept an [SSLContext].
public final class MemberTls {
  private MemberTls() {}

  public static SslContext clientContext(SSLContext tls) {
    return context(tls, /* isClient= */ true);
  }

  public static SslContext serverContext(SSLContext tls) {
    return context(tls, /* isClient= */ false);
  }

  private static SslContext context(SSLContext tls, boolean isClient) {
    SSLParameters defaults = tls.getDefaultSSLParameters();
    return new JdkSslContext(
        tls,
        isClient,
        List.of(defaults.getCipherSuites()),
        IdentityCipherSuiteFilter.INSTANCE,
        GrpcUtil.ALPN,
        ClientAuth.REQUIRE,
        defaults.getProtocols(),
        /* startTls= */ false);
  }
}
