// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/// A SoftHSM2 token. Create it before the library is loaded, which scans for tokens only once.
record SoftToken(long slot) {
  static final Path LIBRARY = Path.of("/usr/lib/softhsm/libsofthsm2.so");
  static final String PIN = "9-PIN-of-tests-9";

  private static final String OFFICER_PIN = "8-PIN-of-officers-8";
  private static final Pattern SLOT = Pattern.compile("reassigned to slot (\\d+)");

  /// Requires `SOFTHSM2_CONF`, which the build sets to the path of the configuration file.
  static SoftToken create() throws IOException {
    Path config = Path.of(System.getenv("SOFTHSM2_CONF"));
    Path directory = Files.createDirectories(config.getParent());
    Files.writeString(
        config,
        """
        directories.tokendir = %s
        objectstore.backend = file
        log.level = ERROR
        slots.removable = false
        """
            .formatted(Files.createTempDirectory(directory, "tokens")));
    String output =
        TestFiles.run(
            "softhsm2-util",
            "--init-token",
            "--free",
            "--label",
            "pawl",
            "--so-pin",
            OFFICER_PIN,
            "--pin",
            PIN);
    Matcher matcher = SLOT.matcher(output);
    if (!matcher.find()) {
      throw new IOException("No slot in: " + output);
    }
    return new SoftToken(Long.parseLong(matcher.group(1)));
  }

  KekLocation source(String label) {
    return source(label, Pin.of(PIN));
  }

  KekLocation.InToken source(String label, Pin pin) {
    return new KekLocation.InToken(LIBRARY, slot, label, pin);
  }

  /// Whether and how a key can be exported from the token.
  enum Protection {
    NON_EXTRACTABLE("true", "false"),
    EXTRACTABLE("true", "true"),
    NOT_SENSITIVE("false", "true");

    private final String sensitive;
    private final String extractable;

    Protection(String sensitive, String extractable) {
      this.sensitive = sensitive;
      this.extractable = extractable;
    }

    private String attributes() {
      return "attributes(*,CKO_SECRET_KEY,*) = {\n"
          + "CKA_PRIVATE = true\nCKA_SENSITIVE = %s\nCKA_EXTRACTABLE = %s\n}\n"
              .formatted(sensitive, extractable);
    }
  }

  void put(String label, Bytes bytes, Protection protection)
      throws GeneralSecurityException, IOException {
    KeyStore keys = keys(provider(protection.attributes()));
    keys.setKeyEntry(label, new SecretKeySpec(bytes.toArray(), "AES"), null, null);
    keys.store(null, null);
  }

  /// Logs the whole process out, as if the token had been removed.
  void logOut() throws GeneralSecurityException, IOException {
    Provider provider = provider("");
    keys(provider);
    ((AuthProvider) provider).logout();
  }

  private Provider provider(String attributes) {
    return Security.getProvider("SunPKCS11")
        .configure(Pkcs11Token.configuration(source("any", Pin.of(PIN)).location()) + attributes);
  }

  private static KeyStore keys(Provider provider) throws GeneralSecurityException, IOException {
    KeyStore keys = KeyStore.getInstance("PKCS11", provider);
    keys.load(null, PIN.toCharArray());
    return keys;
  }
}
