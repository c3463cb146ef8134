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
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Parses the text that locates a KEK. It has one of four forms, with optional parts in brackets:
///
/// ```
/// FILE
/// pkcs11:slot-id=SLOT;object=LABEL?module-path=LIBRARY[&pin-source=FILE]
/// https://HOST:PORT/v1/MOUNT/keys/NAME?token-file=FILE[&ca-file=FILE]
/// arn:aws:kms:REGION:ACCOUNT:key/ID[?endpoint=URL]
/// ```
///
/// A malformed URI may contain a misplaced PIN or token, so syntax errors do not quote it. Paths
/// and labels are not treated as secrets, and do appear in messages.
final class Locator {
  /// A 32-byte key in hex or Base64, perhaps with a prefix such as `base64:`. Base64 must contain a
  /// capital letter, as it practically always does, because many paths would match otherwise.
  private static final Pattern ENCODED_KEY =
      Pattern.compile("(\\w+:|0x)?(\\p{XDigit}{64}|(?=.*[A-Z])[\\w+/-]{43,44}=?)");

  private Locator() {}

  static KekLocation parse(String locator) {
    String schemeAndColon = locator.substring(0, locator.indexOf(':') + 1);
    return switch (schemeAndColon) {
      case "pkcs11:" -> parsePkcs11(locator);
      case "https:", "http:" -> parseService(locator);
      case "arn:" -> parseArn(locator);
      default -> ofFile(Path.of(locator), locator);
    };
  }

  /// Refuses a key that was passed in place of a path, because errors and logs quote paths.
  ///
  /// @param locator the path as it was written. A [Path] drops doubled slashes, which Base64 can
  ///   have
  static KekLocation ofFile(Path file, String locator) {
    checkArgument(
        !ENCODED_KEY.matcher(locator.strip()).matches() || Files.exists(file),
        "The KEK's location names no existing file. It is not shown, because it could be a key in Base64 or hex. Pass the"
            + " path of a file that holds the key's 32 raw bytes, and never the key itself.");
    return new KekLocation.InFile(file);
  }

  private static KekLocation parsePkcs11(String locator) {
    var attributes =
        new Attributes(locator, ':', List.of("slot-id", "object", "module-path", "pin-source"));
    Path library = Path.of(attributes.required("module-path"));
    String slot = attributes.required("slot-id");
    return new KekLocation.InToken(
        library,
        withoutQuoting(() -> Long.parseLong(slot), "The KEK's slot-id must be a decimal number."),
        attributes.required("object"),
        attributes.file("pin-source").map(Pin::inFile).orElseGet(Locator::pinFromEnvironment));
  }

  private static KekLocation parseService(String locator) {
    int query = locator.indexOf('?');
    checkArgument(query >= 0, "The KEK's URI requires ?token-file=FILE.");
    var attributes = new Attributes(locator, '?', List.of("token-file", "ca-file"));
    return new KekLocation.InService(
        locator.substring(0, query),
        Path.of(attributes.required("token-file")),
        attributes.file("ca-file"));
  }

  private static KekLocation parseArn(String locator) {
    int query = locator.indexOf('?');
    if (query < 0) {
      return new KekLocation.InAwsKms(locator, Optional.empty());
    }
    String endpoint = new Attributes(locator, '?', List.of("endpoint")).required("endpoint");
    checkArgument(
        endpoint.matches("https?://[^@?#]+") && hasHost(endpoint),
        "The KMS endpoint must have the form https://HOST:PORT.");
    return new KekLocation.InAwsKms(locator.substring(0, query), Optional.of(URI.create(endpoint)));
  }

  /// Returns whether a URL has a host, and throws without quoting it if it is malformed.
  static boolean hasHost(String url) {
    String error = "The KEK's URL has an illegal character. Remove or percent-encode it.";
    return withoutQuoting(() -> URI.create(url), error).getHost() != null;
  }

  /// Runs one of the JDK's parsers, and replaces its exception, which would quote the input.
  private static <T> T withoutQuoting(Supplier<T> parser, String error) {
    try {
      return parser.get();
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException(error);
    }
  }

  private static Pin pinFromEnvironment() {
    String pin = System.getenv("PAWL_PKCS11_PIN");
    checkArgument(pin != null, "No PKCS#11 PIN. Add pin-source=FILE or set PAWL_PKCS11_PIN.");
    return Pin.of(pin);
  }

  /// The decoded `NAME=VALUE` pairs of one URI.
  private static final class Attributes {
    private final Map<String, String> values = new HashMap<>();

    /// Reads the attributes that follow the first occurrence of `start`, and rejects any but
    /// `names`.
    Attributes(String locator, char start, List<String> names) {
      String list = locator.substring(locator.indexOf(start) + 1);
      for (String attribute : Splitter.onPattern("[;?&]").split(list)) {
        List<String> pair = Splitter.on('=').limit(2).splitToList(attribute);
        checkArgument(
            pair.size() == 2 && names.contains(pair.get(0)) && !values.containsKey(pair.get(0)),
            "The KEK's URI has an unknown, repeated or malformed attribute. Supported: %s.",
            String.join(", ", names));
        values.put(pair.get(0), percentDecode(pair.get(1)));
      }
    }

    String required(String name) {
      String value = values.get(name);
      checkArgument(value != null, "The KEK's URI requires %s.", name);
      return value;
    }

    Optional<Path> file(String name) {
      return Optional.ofNullable(values.get(name)).map(Path::of);
    }

    /// [URLDecoder] is for HTML forms, in which `+` means a space. In a URI it means itself, so it
    /// is escaped first.
    private static String percentDecode(String value) {
      String error = "The KEK's URI has a malformed escape. Write a percent sign as %25.";
      return withoutQuoting(() -> URLDecoder.decode(value.replace("+", "%2B"), UTF_8), error);
    }
  }
}
