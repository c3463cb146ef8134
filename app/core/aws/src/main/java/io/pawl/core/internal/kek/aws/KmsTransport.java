// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/// The HTTP client for KMS, which uses a configured proxy only for HTTPS. The SDK would also proxy
/// plain HTTP requests to a loopback address, which would expose the keys in them.
final class KmsTransport implements SdkHttpClient {
  private final SdkHttpClient proxied;
  private final SdkHttpClient direct;

  KmsTransport(Duration timeout, AttributeMap defaults) {
    proxied = UrlConnectionHttpClient.builder().socketTimeout(timeout).buildWithDefaults(defaults);
    direct = UrlConnectionHttpClient.create(uri -> connectDirectly(uri, timeout));
  }

  private static HttpURLConnection connectDirectly(URI uri, Duration timeout) {
    try {
      HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      http.setConnectTimeout(Ints.saturatedCast(timeout.toMillis()));
      http.setReadTimeout(Ints.saturatedCast(timeout.toMillis()));
      return http;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    boolean isEncrypted = request.httpRequest().protocol().equals("https");
    return (isEncrypted ? proxied : direct).prepareRequest(request);
  }

  @Override
  public void close() {
    proxied.close();
    direct.close();
  }
}
