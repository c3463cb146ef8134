// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import io.pawl.core.internal.protocol.tls.LoopbackHosts;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.support.ResourceStack;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The location of a key encryption key (KEK), with one record for each kind of location. Users
/// write it as a string, the *locator*, which [#parse] converts. Nothing is read until [#open] is
/// called.
public sealed interface KekLocation {
  /// The schemes that [#parse] recognizes. Any other locator is treated as a path.
  ImmutableList<String> SCHEMES = ImmutableList.of("arn", "http", "https", "pkcs11");

  /// Parses the path of a file, a `pkcs11:` URI, the URL of a transit key or the ARN of a KMS key,
  /// as described in `docs/guides/kek.md`.
  ///
  /// @throws IllegalArgumentException if a URI is malformed or incomplete, or the locator looks
  ///   like an encoded key and names no file
  static KekLocation parse(String locator) {
    return Locator.parse(locator);
  }

  /// Returns the location of a file, whatever its name starts with.
  ///
  /// @throws IllegalArgumentException if the path looks like an encoded key and names no file
  static KekLocation ofFile(Path file) {
    return Locator.ofFile(file, file.toString());
  }

  /// Opens the KEK. The caller must close it. This succeeds even while a key service is down.
  ///
  /// @throws Fault if the KEK is missing, unavailable, malformed or insecure
  /// @throws IllegalStateException if it is in AWS KMS, and [KmsConnector] is not installed
  Kek open();

  /// Describes the location for use in messages. Never includes a secret.
  @Override
  String toString();

  /// No KEK was configured.
  record Unconfigured() implements KekLocation {
    @Override
    public Kek open() {
      throw KekError.KEK_REQUIRED.fault("No KEK is configured.");
    }

    @Override
    public String toString() {
      return "none";
    }
  }

  /// A KEK stored in a file.
  record InFile(Path file) implements KekLocation {
    @Override
    public Kek open() {
      return FileKek.open(file);
    }

    /// Generates a KEK and durably writes it to a new file with mode 0600.
    ///
    /// @throws Fault `KEK_EXISTS` if the file exists, or `KEK_UNAVAILABLE` if it cannot be written,
    ///   in which case no file is left behind
    public void generate() {
      FileKek.generate(file);
    }

    @Override
    public String toString() {
      return file.toString();
    }
  }

  /// A non-extractable KEK in a PKCS#11 token, such as an HSM.
  ///
  /// @param library the path of the PKCS#11 library
  record InToken(Path library, long slot, String label, Pin pin) implements KekLocation {
    /// Characters with a special meaning in the configuration of the JDK's PKCS#11 provider, into
    /// which [Pkcs11Token] inserts the library's path.
    private static final CharMatcher NOT_QUOTABLE =
        CharMatcher.anyOf("\"\\$").or(CharMatcher.javaIsoControl());

    public InToken {
      checkArgument(
          library.isAbsolute() && NOT_QUOTABLE.matchesNoneOf(library.toString()),
          "Invalid PKCS#11 library path '%s'. Use an absolute path without double quotes,"
              + " backslashes, dollar signs or control characters.",
          library);
      checkArgument(slot >= 0, "PKCS#11 slot must not be negative: %s.", slot);
      checkArgument(!label.isEmpty(), "PKCS#11 key label must not be empty.");
    }

    @Override
    public Kek open() {
      return new Pkcs11Kek(Pkcs11Token.open(location(), pin));
    }

    @Override
    public String toString() {
      return location().toString();
    }

    Pkcs11Token.Location location() {
      return new Pkcs11Token.Location(library, slot, label);
    }
  }

  /// A key in a service with Vault's transit API, such as Vault or OpenBao.
  ///
  /// @param key the key's URL, such as `https://vault:8200/v1/transit/keys/pawl`
  /// @param tokenFile a private file, which is read for each request
  /// @param caFile the CAs to trust, in place of the JDK's
  record InService(String key, Path tokenFile, Optional<Path> caFile) implements KekLocation {
    private static final Pattern KEY_URL =
        Pattern.compile("https?://[^/@?#]+/v1(/[\\w.-]+)+/keys/[\\w.-]+");

    public InService {
      checkArgument(
          KEY_URL.matcher(key).matches() && Locator.hasHost(key),
          "The URL of a transit key must have the form https://HOST:PORT/v1/MOUNT/keys/NAME.");
      checkArgument(
          key.startsWith("https:") || LoopbackHosts.contains(URI.create(key).getHost()),
          "%s is not on a loopback address, so it requires HTTPS.",
          key);
    }

    @Override
    public Kek open() {
      return open(TransitKek.DEFAULT_TIMEOUT);
    }

    /// Like [#open()], with another timeout for each request to the service.
    public Kek open(Duration timeout) {
      KeyServiceClient client = new KeyServiceClient(key, tokenFile, caFile, timeout);
      client.startRenewing();
      return new TransitKek(key, client);
    }

    @Override
    public String toString() {
      return key;
    }
  }

  /// A symmetric key in AWS KMS, used with the SDK's default credential chain.
  ///
  /// @param arn the key's ARN. An alias is refused, because it can be pointed at another key
  /// @param endpoint replaces the public endpoint of the key's region
  record InAwsKms(String arn, Optional<URI> endpoint) implements KekLocation {
    /// Allows for a first call, which also loads classes and obtains credentials.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    public InAwsKms {
      checkArgument(
          arn.matches("arn:aws[a-z-]*:kms:[a-z0-9-]+:\\d{12}:key/[a-z0-9-]+"),
          "The ARN of a KMS key must have the form arn:aws:kms:REGION:ACCOUNT:key/ID."
              + " For an alias, look it up with `aws kms describe-key`.");
    }

    @Override
    public Kek open() {
      return open(DEFAULT_TIMEOUT);
    }

    /// Like [#open()], with another timeout for each call to KMS.
    public Kek open(Duration timeout) {
      return KmsConnector.installed().open(arn, endpoint, timeout);
    }

    @Override
    public String toString() {
      return arn;
    }
  }

  /// The new and the old KEK during a KEK replacement. They need not be of the same kind.
  record Replacing(KekLocation current, KekLocation old) implements KekLocation {
    @Override
    public Kek open() {
      return openBoth(current::open, old::open);
    }

    /// Opens both KEKs, or neither: if the old one fails to open, this closes the current one.
    public static Kek openBoth(Supplier<Kek> current, Supplier<Kek> old) {
      return ResourceStack.ownedBy(
          opened -> new KekReplacement(opened.add(current.get()), old.get()));
    }

    @Override
    public String toString() {
      return "%s (replacing %s)".formatted(current, old);
    }
  }
}
