// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.kek;

import com.google.common.base.Throwables;
import io.pawl.app.kek.KekSource.InToken;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * A PKCS#11 token and the KEK in it, accessed through the JDK's SunPKCS11 provider. The login is
 * process-wide, and lasts until the process exits.
 */
record Pkcs11Token(InToken source, Provider provider, SecretKey key) {
  /**
   * The provider exposes a key's size only through {@code toString}. For a key that already existed
   * in the token, it prints the size in bytes but labels it bits.
   */
  private static final Pattern HAS_256_BITS = Pattern.compile(" key, (32|256) bits");

  private static final Pattern EXPORTABLE = Pattern.compile(", (not sensitive|extractable)\\b");

  /** Logs in and looks up the key, which must be a sensitive, non-extractable AES-256 key. */
  static Pkcs11Token open(InToken source) {
    Provider provider = provider(source);
    Key key = key(source, provider);
    if (key == null) {
      throw new Fault(Sentinel.KEK_UNAVAILABLE, "Key not found: %s.".formatted(source));
    }
    if (!(key instanceof SecretKey secret)
        || !key.getAlgorithm().equals("AES")
        || !HAS_256_BITS.matcher(key.toString()).find()) {
      throw new Fault(Sentinel.KEK_MALFORMED, "Not an AES-256 key: %s.".formatted(source));
    }
    if (exposesKeyMaterial(key) || EXPORTABLE.matcher(key.toString()).find()) {
      throw new Fault(
          Sentinel.KEK_INSECURE, "Key can be exported from its token: %s.".formatted(source));
    }
    return new Pkcs11Token(source, provider, secret);
  }

  private static Provider provider(InToken source) {
    if (!Files.isRegularFile(source.library())) {
      throw new Fault(
          Sentinel.KEK_UNAVAILABLE, "PKCS#11 library not found: %s.".formatted(source.library()));
    }
    Provider unconfigured = Security.getProvider("SunPKCS11");
    if (unconfigured == null) {
      throw new Fault(
          Sentinel.KEK_UNAVAILABLE, "This Java runtime lacks the jdk.crypto.cryptoki module.");
    }
    try {
      return unconfigured.configure(configuration(source));
    } catch (ProviderException | IllegalArgumentException e) {
      throw unavailable(source, e);
    }
  }

  /** The leading {@code --} marks this as inline configuration rather than a file name. */
  static String configuration(InToken source) {
    return "--name=pawl\nlibrary=\"%s\"\nslot=%s\n".formatted(source.library(), source.slot());
  }

  private static @Nullable Key key(InToken source, Provider provider) {
    char[] pin = source.pin().read();
    try {
      KeyStore keys = KeyStore.getInstance("PKCS11", provider);
      keys.load(null, pin);
      return keys.getKey(source.label(), null);
    } catch (GeneralSecurityException | IOException | ProviderException e) {
      throw unavailable(source, e);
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

  static Fault unavailable(InToken source, Exception e) {
    Throwable root = Throwables.getRootCause(e);
    String reason = root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    return new Fault(Sentinel.KEK_UNAVAILABLE, "%s: %s.".formatted(source, reason), e);
  }
}
