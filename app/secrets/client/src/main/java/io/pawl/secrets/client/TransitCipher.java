// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.HttpTransport;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.TransitError;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;

/**
 * Encrypts and decrypts small messages under a transit key, which never leaves the cluster. Each
 * call makes one request. For large data, use a {@link FileCipher}. Thread-safe.
 */
public final class TransitCipher {
  private final HttpTransport transport;
  private final String mount;
  private final String key;

  /** What a transit operation returns. A data key has both forms. */
  record Output(Optional<Bytes> plaintext, Optional<String> ciphertext) {}

  private record OutputResponse(Output data) {}

  TransitCipher(HttpTransport transport, String mount, String key) {
    this.transport = transport;
    this.mount = mount.endsWith("/") ? mount : mount + "/";
    this.key = key;
  }

  /** Returns a ciphertext such as {@code vault:v1:...}, under the key's latest version. */
  public String encrypt(byte[] plaintext) {
    return request("encrypt/", Map.of("plaintext", Bytes.copyOf(plaintext)))
        .ciphertext()
        .orElseThrow();
  }

  /**
   * Returns the plaintext of a ciphertext.
   *
   * @throws Fault if the ciphertext was modified, or was encrypted under another key
   */
  public byte[] decrypt(String ciphertext) {
    return request("decrypt/", Map.of("ciphertext", ciphertext))
        .plaintext()
        .orElseThrow()
        .toArray();
  }

  Output generateDataKey() {
    return request("datakey/plaintext/", Map.of());
  }

  String key() {
    return key;
  }

  private Output request(String endpoint, Map<String, ?> fields) {
    HttpResponse<byte[]> response =
        transport.sendQuery(Calls.vaultPost(mount + endpoint + key, fields));
    try {
      return Problems.bodyOrThrow(OutputResponse.class, response).data();
    } catch (Fault e) {
      if (e.sentinel() == RequestError.REQUEST_MALFORMED) {
        throw AccessError.MOUNT_UNKNOWN.fault(
            e, "%s is not a transit mount. If the path is unused, create one there.", mount);
      }
      if (e.sentinel() == TransitError.TRANSIT_KEY_UNKNOWN) {
        throw new Fault(e.sentinel(), "%skeys/%s does not exist.".formatted(mount, key), e);
      }
      throw e;
    }
  }
}
