// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The attributes of a KEK's URI. Errors do not quote them, in case one is a misplaced secret.
record Locator(Map<String, String> attributes) {
  /// A 32-byte key in hex or Base64, perhaps with a prefix such as `base64:`. Base64 must contain a
  /// capital letter, as it practically always does, because many paths would match otherwise.
  private static final Pattern ENCODED_KEY =
      Pattern.compile("(\\w+:|0x)?(\\p{XDigit}{64}|(?=.*[A-Z])[\\w+/-]{43,44}=?)");

  static KekLocation parse(String locator) {
    if (locator.startsWith("pkcs11:")) {
      Locator uri = of(locator, ':', List.of("slot-id", "object", "module-path", "pin-source"));
      return new KekLocation.InToken(
          Path.of(uri.required("module-path")),
          Long.parseLong(uri.required("slot-id")),
          uri.required("object"),
          uri.file("pin-source").map(Pin::inFile).orElseGet(Locator::pinFromEnvironment));
    }
    if (locator.startsWith("https:") || locator.startsWith("http:")) {
      checkArgument(locator.contains("?"), "The KEK's URI requires ?token-file=FILE.");
      Locator uri = of(locator, '?', List.of("token-file", "ca-file"));
      Path tokenFile = Path.of(uri.required("token-file"));
      return new KekLocation.InService(
          locator.substring(0, locator.indexOf('?')), tokenFile, uri.file("ca-file"));
    }
    if (locator.startsWith("arn:")) {
      return parseArn(locator);
    }
    return ofFile(Path.of(locator), locator);
  }

  /// Refuses a key that was passed in place of a path, because errors and logs quote paths.
  ///
  /// @param locator the path as it was written, with any doubled slashes
  static KekLocation ofFile(Path file, String locator) {
    checkArgument(
        !ENCODED_KEY.matcher(locator.strip()).matches() || Files.exists(file),
        "The KEK's location names no existing file. It is not shown, because it could be a key in Base64 or hex. Pass the"
            + " path of a file that holds the key's 32 raw bytes, and never the key itself.");
    return new KekLocation.InFile(file);
  }

  private static KekLocation parseArn(String locator) {
    int query = locator.indexOf('?');
    if (query < 0) {
      return new KekLocation.InAwsKms(locator, Optional.empty());
    }
    String endpoint = of(locator, '?', List.of("endpoint")).required("endpoint");
    checkArgument(
        endpoint.matches("https?://[^@?#]+") && URI.create(endpoint).getHost() != null,
        "The KMS endpoint must have the form https://HOST:PORT.");
    return new KekLocation.InAwsKms(locator.substring(0, query), Optional.of(URI.create(endpoint)));
  }

  private static Locator of(String locator, char start, List<String> names) {
    Map<String, String> attributes = new HashMap<>();
    String list = locator.substring(locator.indexOf(start) + 1);
    for (String attribute : Splitter.onPattern("[;?&]").split(list)) {
      List<String> pair = Splitter.on('=').limit(2).splitToList(attribute);
      checkArgument(
          pair.size() == 2 && names.contains(pair.get(0)) && !attributes.containsKey(pair.get(0)),
          "The KEK's URI has an unknown, repeated or malformed attribute. Supported: %s.",
          String.join(", ", names));
      attributes.put(pair.get(0), URLDecoder.decode(pair.get(1).replace("+", "%2B"), UTF_8));
    }
    return new Locator(attributes);
  }

  private String required(String name) {
    return Optional.ofNullable(attributes.get(name))
        .orElseThrow(
            () -> new IllegalArgumentException("The KEK's URI requires %s.".formatted(name)));
  }

  private Optional<Path> file(String name) {
    return Optional.ofNullable(attributes.get(name)).map(Path::of);
  }

  private static Pin pinFromEnvironment() {
    String pin = System.getenv("PAWL_PKCS11_PIN");
    checkArgument(pin != null, "No PKCS#11 PIN. Add pin-source=FILE or set PAWL_PKCS11_PIN.");
    return Pin.of(pin);
  }
}
