// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import io.pawl.core.internal.protocol.tls.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The TLS implementations of the client port. */
public enum TlsProvider {
  BORINGSSL,
  JDK;

  /** Returns a CA whose file makes a server that trusts it choose this provider. */
  public TestCa newCa(Path directory) throws IOException {
    TestCa ca = new TestCa(directory, "ca");
    if (this == JDK) {
      Path unsupported = new TestCa(directory, "p521-ca", 521).file();
      Files.write(ca.file(), Files.readAllBytes(unsupported), StandardOpenOption.APPEND);
    }
    return ca;
  }
}
