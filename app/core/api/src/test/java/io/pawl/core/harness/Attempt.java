// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import java.net.http.HttpHeaders;
import java.util.Map;

/// The outcome of a request to a node that may be unreachable.
///
/// @param status 0 if there was no response, in which case the body says why
public record Attempt(int status, String body, HttpHeaders headers) {
  static Attempt none(Throwable cause) {
    return new Attempt(0, cause.toString(), HttpHeaders.of(Map.of(), (name, value) -> true));
  }

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  /// Whether the member could not serve the request, so that the response proves nothing.
  public boolean isUnavailable() {
    return status == 0 || status == 429 || status == 503 || status == 507;
  }

  public String header(String name) {
    return headers.firstValue(name).orElseThrow();
  }

  public <T extends Record> T as(Class<T> type) {
    assertThat(isSuccess()).as("%s is a success", this).isTrue();
    return Json.readResponse(body.getBytes(UTF_8), type);
  }

  @Override
  public String toString() {
    return status + " " + body.strip();
  }
}
