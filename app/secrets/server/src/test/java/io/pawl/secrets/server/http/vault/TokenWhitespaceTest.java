// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A token or an accessor that was read from a file often ends in a newline. */
final class TokenWhitespaceTest {
  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  @ParameterizedTest
  @CsvSource({"'', token, client_token", "-accessor, accessor, accessor"})
  void surrounding_whitespace_is_ignored(String suffix, String field, String source) {
    for (String padding : List.of("\n", "\r\n", " ", "\uFEFF", "\u00A0", "\0")) {
      Reply issued = operator.post("auth/token/create", "ttl", "1h");
      String padded = padding + issued.text("auth." + source) + padding;

      operator.post("auth/token/lookup" + suffix, field, padded).expect(200);
      operator.post("auth/token/renew" + suffix, field, padded).expect(200);
      operator.post("auth/token/revoke" + suffix, field, padded).expect(204);

      api.withToken(issued).get("auth/token/lookup-self").expect(403);
    }
  }

  @Test
  void revoking_a_blank_token_is_an_error() {
    operator.post("auth/token/revoke", "token", "\n").expect(400, "missing token");
  }
}
