// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.io.Resources;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.HttpExchange;
import io.pawl.secrets.server.pipeline.Caller.Certificate;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The bytes of one connection, served by the real handlers, routes, pipeline and services. Every
 * complete request must get a response, every error must be named, and only an operator may read
 * another principal's secret.
 *
 * <p>The first byte of the input selects the client certificate, and the rest is sent. As a help to
 * the fuzzer, {@code Content-Length: ?} stands for the length of everything after the headers.
 */
final class HttpTarget implements FuzzTarget {
  private static final String ANY_LENGTH = "Content-Length: ?";
  private static final String END_OF_HEADERS = "\r\n\r\n";

  private static final Optional<Certificate> NONE = Optional.empty();
  private static final Optional<Certificate> APPLICATION = certificate("app", false);
  private static final Optional<Certificate> OPERATOR = certificate("ops", false);
  private static final Optional<Certificate> MEMBER = certificate("app", true);

  /** Selected by the digits 0 to 3. */
  private static final List<Optional<Certificate>> CLIENTS =
      List.of(NONE, APPLICATION, OPERATOR, MEMBER);

  private FuzzedMember member = new FuzzedMember();

  private static Optional<Certificate> certificate(String name, boolean isMember) {
    return Optional.of(new Certificate(name, isMember, Long.MAX_VALUE));
  }

  /** A request for each route in {@code routes.txt}, with the least privilege that it needs. */
  @Override
  public List<Bytes> seeds() throws IOException {
    return Resources.readLines(Resources.getResource("routes.txt"), UTF_8).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> seed(Splitter.on('|').trimResults().splitToList(line)))
        .toList();
  }

  private static Bytes seed(List<String> route) {
    String audience = route.get(1);
    Optional<Certificate> client =
        switch (audience) {
          case "client-cert" -> APPLICATION;
          case "operator-cert" -> OPERATOR;
          case "member" -> MEMBER;
          default -> NONE;
        };
    String token =
        audience.equals("operator") ? FuzzedMember.OPERATOR_TOKEN : FuzzedMember.APPLICATION_TOKEN;
    String method = route.get(0).substring(0, route.get(0).indexOf(' '));
    List<String> head = Lists.newArrayList("%s %s HTTP/1.1".formatted(method, route.get(5)));
    if (client.isEmpty() && !audience.equals("anyone")) {
      head.add("Authorization: Bearer " + token);
    }
    head.add(ANY_LENGTH);
    return Bytes.utf8(
        CLIENTS.indexOf(client) + String.join("\r\n", head) + END_OF_HEADERS + route.get(6));
  }

  @Override
  public void test(Bytes input) {
    if (input.isEmpty()) {
      return;
    }
    String text = new String(input.toArray(), ISO_8859_1);
    Optional<Certificate> client = CLIENTS.get(text.charAt(0) % CLIENTS.size());
    boolean isOperator = client.equals(OPERATOR) || text.contains(FuzzedMember.OPERATOR_TOKEN);
    if (member.hasChanged()) {
      member = new FuzzedMember();
    }

    List<HttpExchange.Reply> replies =
        HttpExchange.run(
            member.router(), member.time(), client, withContentLength(text.substring(1)));

    member.assertHealthy();
    for (HttpExchange.Reply reply : replies) {
      if (!isOperator && !text.contains(FuzzedMember.SECRET)) {
        assertThat(reply.body()).doesNotContain(FuzzedMember.SECRET);
      }
      if (reply.status() >= 400) {
        assertExplained(reply);
      }
    }
  }

  private static byte[] withContentLength(String request) {
    int end = request.indexOf(END_OF_HEADERS, request.indexOf(ANY_LENGTH));
    int length = request.length() - end - END_OF_HEADERS.length();
    return request.replace(ANY_LENGTH, "Content-Length: " + length).getBytes(ISO_8859_1);
  }

  /** {@link FuzzedMember} checks the pipeline's errors. This also covers those of the handlers. */
  private static void assertExplained(HttpExchange.Reply error) {
    assertThat(error.status()).isNotEqualTo(500);
    // Vault's clients expect a 404 without a body.
    if (!error.isToHeadRequest() && error.status() != 404) {
      assertThat(error.body()).as("The body of a %s response", error.status()).isNotEmpty();
    }
  }
}
