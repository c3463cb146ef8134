// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import static java.math.BigInteger.ONE;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;

/// A CA that writes PEM files like those that operators get from other tools. By default, its
/// certificates have no extended key usage, so only a subject alternative name distinguishes a
/// server from a client.
public final class TestCa {
  static final Duration YEAR = Duration.ofDays(365);

  private static final AtomicLong SERIAL = new AtomicLong(1);
  private static final Map<String, KeyPair> SHARED_KEYS = new ConcurrentHashMap<>();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

  private static final int SEQUENCE = 0x30;
  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
  private static final byte[] IS_CA = hex("300f0603551d130101ff040530030101ff");
  private static final byte[] IS_NOT_CA = hex("300c0603551d130101ff04023000");
  private static final byte[] SERVER_AUTH_ONLY = hex("30130603551d25040c300a06082b06010505070301");
  private static final byte[] CLIENT_AUTH_ONLY = hex("30130603551d25040c300a06082b06010505070302");
  private static final byte[] SUBJECT_ALT_NAME = hex("0603551d11");

  private static final byte[] LOOPBACK =
      der(0x87, InetAddresses.forString("127.0.0.1").getAddress());

  private final Path directory;
  private final X500Principal name;
  private final KeyPair keys;
  private final Path file;

  public TestCa(Path directory, String name) {
    this.keys = keys("EC", 256);
    this.directory = directory;
    this.name = new X500Principal("CN=" + name);
    this.file = directory.resolve(name + ".pem");
    reissue(YEAR);
  }

  /// Replaces the CA's own certificate, keeping its key.
  ///
  /// @param validity the remaining lifetime; negative for an expired certificate
  public void reissue(Duration validity) {
    write(file, "CERTIFICATE", signed(name, keys.getPublic(), validity, IS_CA));
  }

  /// Returns a CA whose certificate is signed by this one.
  public TestCa intermediate(String commonName, Duration validity) {
    TestCa child = new TestCa(directory, commonName);
    write(child.file, "CERTIFICATE", signed(child.name, child.keys.getPublic(), validity, IS_CA));
    return child;
  }

  /// Returns the file with the CA's own certificate.
  public Path file() {
    return file;
  }

  /// Returns the same certificate and key, for a client that trusts only this CA.
  public TlsFiles trustedBy(TlsFiles client) {
    return new TlsFiles(client.certificate(), client.key(), file);
  }

  /// Issues a client certificate.
  public TlsFiles issue(String commonName) {
    return issue("CN=" + commonName, keys("EC", 256), YEAR);
  }

  /// Issues a client certificate with the given lifetime.
  public TlsFiles issue(String commonName, Duration validity) {
    return issue("CN=" + commonName, keys("EC", 256), validity);
  }

  /// Issues a client-only certificate, without overwriting that of a member with the same name.
  public TlsFiles issueForOperator(String commonName) {
    return issue(
        "OU=operators,CN=" + commonName,
        keys("EC", 256),
        YEAR,
        Bytes.concat(IS_NOT_CA, CLIENT_AUTH_ONLY));
  }

  /// Issues a server certificate for 127.0.0.1.
  public TlsFiles issueForServer(String commonName) {
    return issueForServer(commonName, keys("EC", 256));
  }

  public TlsFiles issueForServer(String commonName, KeyPair subjectKey) {
    return issueForNames(commonName, subjectKey, LOOPBACK);
  }

  /// Issues a server certificate for 127.0.0.1 and a host name, which is also its common name.
  public TlsFiles issueForHost(String host) {
    byte[] dnsName = der(0x82, host.getBytes(StandardCharsets.US_ASCII));
    return issueForNames(host, keys("EC", 256), Bytes.concat(LOOPBACK, dnsName));
  }

  /// Like [#issueForServer], but the certificate cannot authenticate a client.
  TlsFiles issueForServerOnly(String commonName) {
    return issueForNames(commonName, keys("EC", 256), LOOPBACK, SERVER_AUTH_ONLY);
  }

  private TlsFiles issueForNames(
      String commonName, KeyPair subjectKey, byte[] names, byte[]... extensions) {
    return issue(
        "CN=" + commonName,
        subjectKey,
        YEAR,
        Bytes.concat(
            IS_NOT_CA,
            Bytes.concat(extensions),
            der(SEQUENCE, SUBJECT_ALT_NAME, der(OCTET_STRING, der(SEQUENCE, names)))));
  }

  /// Issues a client certificate, overwriting any earlier one for the same subject.
  ///
  /// @param validity the remaining lifetime; negative for an expired certificate
  TlsFiles issue(String subject, KeyPair subjectKey, Duration validity) {
    return issue(subject, subjectKey, validity, IS_NOT_CA);
  }

  private TlsFiles issue(String subject, KeyPair subjectKey, Duration validity, byte[] extensions) {
    String base = subject.replaceAll("[^A-Za-z0-9]", "_");
    TlsFiles files =
        new TlsFiles(directory.resolve(base + ".pem"), directory.resolve(base + ".key"), file);
    write(files.key(), "PRIVATE KEY", subjectKey.getPrivate().getEncoded());
    write(
        files.certificate(),
        "CERTIFICATE",
        signed(new X500Principal(subject), subjectKey.getPublic(), validity, extensions));
    return files;
  }

  /// Like [#keys], but returns the same pair for each kind, which is much faster.
  public static KeyPair sharedKeys(String algorithm, int bits) {
    return SHARED_KEYS.computeIfAbsent(
        algorithm + bits, kind -> kind.equals("RSA2048") ? fixedRsaKeys() : keys(algorithm, bits));
  }

  /// Uses two known primes, because a search for random ones takes seconds.
  private static KeyPair fixedRsaKeys() {
    BigInteger p = BigInteger.valueOf(12).shiftLeft(1020).add(BigInteger.valueOf(1037));
    BigInteger q = BigInteger.valueOf(14).shiftLeft(1020).add(BigInteger.valueOf(309));
    BigInteger n = p.multiply(q);
    BigInteger e = RSAKeyGenParameterSpec.F4;
    BigInteger d = e.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)));
    try {
      KeyFactory factory = KeyFactory.getInstance("RSA");
      return new KeyPair(
          factory.generatePublic(new RSAPublicKeySpec(n, e)),
          factory.generatePrivate(
              new RSAPrivateCrtKeySpec(
                  n, e, d, p, q, d.mod(p.subtract(ONE)), d.mod(q.subtract(ONE)), q.modInverse(p))));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  public static KeyPair keys(String algorithm, int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(bits);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Builds and signs a certificate as specified in RFC 5280, section 4.1.
  private byte[] signed(
      X500Principal subject, PublicKey subjectKey, Duration validity, byte[] extensions) {
    Instant now = Instant.now();
    byte[] content =
        der(
            SEQUENCE,
            der(0xa0, der(INTEGER, new byte[] {2})),
            der(INTEGER, new byte[] {(byte) (SERIAL.getAndIncrement() & 0x7f)}),
            ECDSA_WITH_SHA256,
            name.getEncoded(),
            der(SEQUENCE, time(now.minus(YEAR)), time(now.plus(validity))),
            subject.getEncoded(),
            subjectKey.getEncoded(),
            der(0xa3, der(SEQUENCE, extensions)));
    try {
      Signature signer = Signature.getInstance("SHA256withECDSA");
      signer.initSign(keys.getPrivate());
      signer.update(content);
      byte[] signature = Bytes.concat(new byte[1], signer.sign());
      return der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, signature));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] time(Instant time) {
    return der(0x18, TIME.format(time).getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] der(int tag, byte[]... parts) {
    return Pkcs8.der(tag, Bytes.concat(parts));
  }

  private static byte[] hex(String der) {
    return HexFormat.of().parseHex(der);
  }

  /// Replaces the file atomically, as cert-manager does.
  static void write(Path file, String label, byte[] der) {
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.writeString(
          next,
          "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
              .formatted(label, Base64.getMimeEncoder().encodeToString(der)));
      if (label.endsWith("PRIVATE KEY")) {
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
      }
      Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
