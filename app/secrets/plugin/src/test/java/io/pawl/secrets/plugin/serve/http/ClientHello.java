// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import io.pawl.domain.wire.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HexFormat;

/**
 * A TLS 1.2 ClientHello (RFC 5246) that offers one cipher suite. It is encoded by hand, because the
 * JDK's client does not offer a suite that the JDK has disabled.
 */
enum ClientHello {
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256("c02f"),
  TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA("c013"),
  TLS_RSA_WITH_AES_128_GCM_SHA256("009c");

  private static final int ALERT = 21;
  private static final int HANDSHAKE = 22;
  private static final int HANDSHAKE_FAILURE = 40;

  private final String suite;

  ClientHello(String suite) {
    this.suite = suite;
  }

  /**
   * Returns true if the server continues the handshake, and false if it sends {@code
   * handshake_failure}. Any other response fails the test.
   */
  boolean isAcceptedOn(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(encode());
      // The record's type, version and length, and then an alert's level and description.
      byte[] response = new byte[7];
      new DataInputStream(socket.getInputStream()).readFully(response);
      if (response[0] == HANDSHAKE) {
        return true;
      }
      if (response[0] == ALERT && response[6] == HANDSHAKE_FAILURE) {
        return false;
      }
      throw new AssertionError("Unexpected response: " + Bytes.wrap(response).toHex());
    }
  }

  private byte[] encode() {
    String supportedGroups = "000a" + vector(2, vector(2, "0017")); // secp256r1
    String signatureAlgorithms = "000d" + vector(2, vector(2, "0804")); // rsa_pss_rsae_sha256
    String body =
        "0303" // TLS 1.2
            + "00".repeat(32) // random
            + vector(1, "") // session ID
            + vector(2, suite)
            + vector(1, "00") // no compression
            + vector(2, supportedGroups + signatureAlgorithms);
    String handshake = "01" + vector(3, body);
    return HexFormat.of().parseHex("160303" + vector(2, handshake));
  }

  /** Prefixes hexadecimal content with its length in bytes. */
  private static String vector(int lengthBytes, String hex) {
    return HexFormat.of().toHexDigits(hex.length() / 2, 2 * lengthBytes) + hex;
  }
}
