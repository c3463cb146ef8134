// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.regex.Pattern;

/**
 * Where to reach an identity provider.
 *
 * @param url always HTTPS, because an attacker who can forge a response can log in as anyone
 * @param caPem the only CAs to trust. If it is empty, the JVM's trust store applies
 */
public record Endpoint(String url, String caPem) {
  private static final Pattern URL = Pattern.compile("https://[\\w.:\\[\\]-]+(/[!-~]*)?");

  public Endpoint {
    checkArgument(
        isValid(url),
        "The URL of an identity provider must have the form https://HOST[:PORT][/PATH].");
  }

  public static boolean isValid(String url) {
    return URL.matcher(url).matches();
  }

  /** Appends a path, which starts with a slash. */
  public Endpoint resolve(String path) {
    return new Endpoint(url.replaceFirst("/$", "") + path, caPem);
  }

  public static Endpoint read(ByteReader in) {
    return new Endpoint(in.string("url"), in.string("ca_pem"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.string(url).string(caPem);
  }
}
