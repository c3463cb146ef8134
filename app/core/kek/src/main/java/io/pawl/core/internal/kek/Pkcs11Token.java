// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.seal.KeyWrap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/// A PKCS#11 token and the KEK in it, accessed through the JDK's SunPKCS11 provider. The login is
/// process-wide, and lasts until the process exits.
final class Pkcs11Token {
  /// The provider exposes a key's size only through `toString`. For a key that already existed in
  /// the token, it prints the size in bytes but labels it bits.
  private static final Pattern HAS_256_BITS = Pattern.compile(" key, (32|256) bits");

  /// Matches the `toString` of a key whose attributes allow it to leave the token.
  private static final Pattern EXPORTABLE = Pattern.compile(", (not sensitive|extractable)\\b");

  private final Location location;
  private final Provider provider;
  private final SecretKey key;

  private Pkcs11Token(Location location, Provider provider, SecretKey key) {
    this.location = location;
    this.provider = provider;
    this.key = key;
  }

  /// Logs in and looks up the key, which must be a sensitive, non-extractable AES-256 key.
  static Pkcs11Token open(Location location, Pin pin) {
    Provider provider = loadProvider(location);
    Key key = logInAndFindKey(location, pin, provider);
    if (key == null) {
      throw KekError.KEK_UNAVAILABLE.fault("Key not found: %s.", location);
    }
    if (!(key instanceof SecretKey secret)
        || !key.getAlgorithm().equals("AES")
        || !HAS_256_BITS.matcher(key.toString()).find()) {
      throw KekError.KEK_MALFORMED.fault("Not an AES-256 key: %s.", location);
    }
    if (exposesKeyMaterial(key) || EXPORTABLE.matcher(key.toString()).find()) {
      throw KekError.KEK_INSECURE.fault("Key can be exported from its token: %s.", location);
    }
    return new Pkcs11Token(location, provider, secret);
  }

  Cipher cipher(String transformation) throws GeneralSecurityException {
    return Cipher.getInstance(transformation, provider);
  }

  /// Runs an operation under the KEK, and reports any failure of the token as `KEK_UNAVAILABLE`.
  <T> T execute(KeyWrap.KeyOperation<T> operation) {
    try {
      return operation.run(key);
    } catch (GeneralSecurityException | ProviderException e) {
      throw unavailable(location, e);
    }
  }

  private static Provider loadProvider(Location location) {
    if (!Files.isRegularFile(location.library())) {
      throw KekError.KEK_UNAVAILABLE.fault("PKCS#11 library not found: %s.", location.library());
    }
    Provider unconfigured = Security.getProvider("SunPKCS11");
    if (unconfigured == null) {
      throw KekError.KEK_UNAVAILABLE.fault(
          "This Java runtime lacks the jdk.crypto.cryptoki module.");
    }
    try {
      return unconfigured.configure(configuration(location));
    } catch (ProviderException | IllegalArgumentException e) {
      throw unavailable(location, e);
    }
  }

  /// The leading `--` marks this as inline configuration rather than a file name.
  static String configuration(Location location) {
    return "--name=pawl\nlibrary=\"%s\"\nslot=%s\n".formatted(location.library(), location.slot());
  }

  private static @Nullable Key logInAndFindKey(Location location, Pin source, Provider provider) {
    char[] pin = source.read();
    try {
      KeyStore keys = KeyStore.getInstance("PKCS11", provider);
      keys.load(null, pin);
      return keys.getKey(location.label(), null);
    } catch (GeneralSecurityException | IOException | ProviderException e) {
      throw unavailable(location, e);
    } finally {
      Arrays.fill(pin, '\0');
    }
  }

  private static boolean exposesKeyMaterial(Key key) {
    byte[] bytes = key.getEncoded();
    if (bytes == null) {
      return false;
    }
    Arrays.fill(bytes, (byte) 0);
    return true;
  }

  private static Fault unavailable(Location location, Exception e) {
    Throwable root = Throwables.getRootCause(e);
    String reason = root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    return KekError.KEK_UNAVAILABLE.fault(e, "%s: %s.", location, reason);
  }

  /// Where a key is. Its string form is for use in messages.
  record Location(Path library, long slot, String label) {
    @Override
    public String toString() {
      return "%s in slot %s of %s".formatted(label, slot, library);
    }
  }
}
