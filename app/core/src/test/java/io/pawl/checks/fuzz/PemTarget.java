// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/// TLS files. The input is the certificate file, a separator, and the key file.
final class PemTarget implements FuzzTarget {
  private static final String SEPARATOR = "\n--\n";

  private final TlsFiles files;
  private final String certificate;
  private final String key;

  PemTarget(Path scratch) throws IOException {
    files = new TestCa(scratch, "ca").issueForServer("n1");
    certificate = Files.readString(files.certificate());
    key = Files.readString(files.key());
  }

  /// The JDK also reads certificates in DER, which is easier to mutate.
  @Override
  public List<Bytes> seeds() {
    byte[] der = Base64.getMimeDecoder().decode(certificate.replaceAll("-----.*-----", ""));
    return List.of(
        Bytes.utf8(certificate + SEPARATOR + key),
        Bytes.wrap(der).concat(Bytes.utf8(SEPARATOR + key)),
        Bytes.wrap(der).concat(Bytes.utf8(SEPARATOR + key.replace("PRIVATE", "EC PRIVATE"))));
  }

  @Override
  public void test(Bytes input) throws IOException {
    List<String> parts =
        Splitter.on(SEPARATOR).limit(2).splitToList(new String(input.toArray(), ISO_8859_1));
    Files.writeString(files.certificate(), parts.get(0), ISO_8859_1);
    Files.writeString(files.key(), Iterables.getLast(parts), ISO_8859_1);
    Errors.unlessRejected(() -> Credentials.of(files).expiry());
  }
}
