// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The console's session (ADR 0080). The page splits its token into two random shares, whose XOR is
 * the token. It sends one in a header, and the browser sends the other in a cookie that scripts
 * cannot read. Neither is a credential alone, and members store nothing.
 */
public final class SessionCookie {
  private static final String HEADER = "Pawl-Session";
  private static final String SECURE_PREFIX = "__Host-";
  private static final Pattern SHARE = Pattern.compile("(?:[0-9a-f]{2}){1,128}");
  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");

  private SessionCookie() {}

  /** Tells the browser to keep the share in the request's body until the browser is closed. */
  public static Response store(Call call) {
    String share = call.body().decodeUtf8().orElse("");
    checkArgument(isShare(share), "The body must be 1 to 128 bytes in lower-case hexadecimal.");
    return setCookie(call, share, Cookie.UNDEFINED_MAX_AGE);
  }

  public static Response clear(Call call) {
    return setCookie(call, "", 0);
  }

  private static Response setCookie(Call call, String value, long maxAge) {
    // The browser's scheme counts, which behind a proxy may differ from the member's.
    boolean isSecure = !call.header("Origin").orElse("").startsWith("http://");
    String name = name(call.header("Host").orElse(""));
    DefaultCookie cookie = new DefaultCookie(isSecure ? SECURE_PREFIX + name : name, value);
    cookie.setPath("/");
    cookie.setHttpOnly(true);
    cookie.setSecure(isSecure);
    cookie.setSameSite(SameSite.Strict);
    cookie.setMaxAge(maxAge);
    return Response.of(204).with("set-cookie", ServerCookieEncoder.STRICT.encode(cookie));
  }

  /**
   * The token of a request that has the session header. A missing or malformed share yields an
   * invalid token, so that the request never falls back to the privileges of its connection.
   */
  static Optional<String> token(HttpHeaders headers) {
    return Optional.ofNullable(headers.get(HEADER))
        .map(pageShare -> combine(pageShare, cookieShare(headers).orElse("")));
  }

  private static Optional<String> cookieShare(HttpHeaders headers) {
    String name = name(headers.get("Host", ""));
    List<Cookie> cookies =
        ServerCookieDecoder.STRICT.decodeAll(String.join("; ", headers.getAll("Cookie")));
    return find(cookies, SECURE_PREFIX + name).or(() -> find(cookies, name));
  }

  private static Optional<String> find(List<Cookie> cookies, String name) {
    return cookies.stream().filter(it -> it.name().equals(name)).map(Cookie::value).findFirst();
  }

  /** The cookie's name, which differs by port because all ports of a host share their cookies. */
  private static String name(String host) {
    Matcher port = PORT.matcher(host);
    return port.find() ? "pawl-" + port.group(1) : "pawl";
  }

  private static String combine(String first, String second) {
    if (!isShare(first) || !isShare(second) || first.length() != second.length()) {
      return "";
    }
    byte[] token = HexFormat.of().parseHex(first);
    byte[] mask = HexFormat.of().parseHex(second);
    for (int i = 0; i < token.length; i++) {
      token[i] ^= mask[i];
    }
    return new String(token, US_ASCII);
  }

  private static boolean isShare(String text) {
    return SHARE.matcher(text).matches();
  }
}
