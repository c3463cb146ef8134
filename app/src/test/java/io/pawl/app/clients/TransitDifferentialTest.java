// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.api.json.Json;
import io.pawl.app.api.tls.Credentials;
import io.pawl.app.serve.TestHttpClient;
import io.pawl.app.server.http.InMemoryApi.Reply;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Rule;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Pawl and a real Vault respond alike to the same transit requests. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class TransitDifferentialTest {
  /** The parts of error messages that clients look for. The rest may differ. */
  private static final List<String> PHRASES =
      List.of(
          "permission denied",
          "encryption key not found",
          "cipher: message authentication failed",
          "invalid ciphertext: no prefix",
          "invalid ciphertext: version is too new",
          "ciphertext or signature version is disallowed by policy (too old)");

  private static final String MOUNT = "differential";
  private static final String HELLO = "{'plaintext': 'aGk='}";

  private final Servers servers;

  TransitDifferentialTest(Servers servers) {
    this.servers = servers;
  }

  private void assertSameResponses(Consumer<Session> scenario) {
    List<String> vault = new Session(servers.vault()).run(scenario);
    List<String> pawl = new Session(servers.pawl()).run(scenario);

    assertThat(IntStream.range(0, vault.size()))
        .filteredOn(i -> !vault.get(i).equals(pawl.get(i)))
        .map(i -> "\nVault: %s\nPawl:  %s".formatted(vault.get(i), pawl.get(i)))
        .isEmpty();
  }

  @Test
  void keys() {
    assertSameResponses(
        session -> {
          session.send("LIST", "keys", "");
          session.send("GET", "keys/k", "");
          session.post("keys/k", "");
          session.post("keys/k", "{'auto_rotate_period': '2h'}");
          session.post("keys/Other_1.x", "{'type': 'aes256-gcm96', 'auto_rotate_period': '2h'}");
          session.post("keys/short", "{'auto_rotate_period': '1m'}");
          session.post("keys/unknown", "{'type': 'unknown'}");
          session.send("LIST", "keys", "");
          session.send("GET", "keys/other_1.x", "");
          session.post("keys/k/rotate", "");
          session.post("keys/k/config", "");
          session.post("keys/k/config", "{'auto_rotate_period': '1m'}");
          session.post("keys/k/config", "{'auto_rotate_period': 3600}");
          session.send("DELETE", "keys/k", "");
          session.post("keys/k/config", "{'deletion_allowed': 'true'}");
          session.send("DELETE", "keys/k", "");
          session.send("GET", "keys/k", "");
        });
  }

  @Test
  void minimum_versions_and_trimming() {
    assertSameResponses(
        session -> {
          String first = session.encrypt("k", HELLO);
          session.post("keys/k/rotate", "");
          session.post("keys/k/rotate", "");
          for (String change :
              List.of(
                  "config {'min_decryption_version': 4}",
                  "config {'min_encryption_version': 4}",
                  "trim {'min_available_version': 1}",
                  "config {'min_decryption_version': 2}",
                  "config {'min_encryption_version': 1}",
                  "trim {'min_available_version': 2}",
                  "config {'min_decryption_version': 0}",
                  "config {'min_encryption_version': 2}",
                  "config {'min_decryption_version': 3}",
                  "config {'min_decryption_version': 3, 'min_encryption_version': 3}",
                  "trim {}",
                  "trim {'min_available_version': 4}",
                  "trim {'min_available_version': 2}",
                  "trim {'min_available_version': 1}",
                  "config {'min_decryption_version': 1}",
                  "config {'min_encryption_version': 0}",
                  "config {'min_decryption_version': 2}")) {
            int space = change.indexOf(' ');
            session.post("keys/k/" + change.substring(0, space), change.substring(space + 1));
            session.post("decrypt/k", "{'ciphertext': '%s'}".formatted(first));
            session.post("encrypt/k", "{'plaintext': 'aGk=', 'key_version': 2}");
          }
        });
  }

  @Test
  void encryption_and_decryption() {
    assertSameResponses(
        session -> {
          String plain = session.encrypt("k", HELLO);
          String bound = session.encrypt("k", "{'plaintext': 'aGk=', 'associated_data': 'YQ=='}");
          String empty = session.encrypt("k", "{'plaintext': ''}");
          String wrapped = session.encrypt("k", "{'plaintext': 'aGVs\\nbG8=\\n'}");
          String foreign = session.encrypt("other", HELLO);
          session.post("encrypt/k", "{}");
          session.post("encrypt/k", "{'plaintext': '!'}");
          session.post("encrypt/k", "{'plaintext': 'aGk=', 'key_version': 2}");
          session.post("encrypt/k", "{'plaintext': 'aGk=', 'nonce': 'AAAAAAAAAAAAAAAA'}");
          session.post("keys/k/rotate", "");
          String tooNew = plain.replace(":v1:", ":v3:");
          String relabeled = plain.replace(":v1:", ":v2:");
          for (String ciphertext :
              List.of(
                  plain,
                  bound,
                  empty,
                  wrapped,
                  foreign,
                  tooNew,
                  relabeled,
                  "",
                  "x",
                  "vault:v1",
                  "vault:v1:!")) {
            session.post("decrypt/k", "{'ciphertext': '%s'}".formatted(ciphertext));
            session.post("rewrap/k", "{'ciphertext': '%s'}".formatted(ciphertext));
          }
          session.post(
              "decrypt/k", "{'ciphertext': '%s', 'associated_data': 'YQ=='}".formatted(bound));
          session.post("rewrap/k", "{'ciphertext': '%s', 'key_version': 1}".formatted(plain));
          session.post("decrypt/none", "{'ciphertext': '%s'}".formatted(plain));
          session.post("rewrap/none", "{'ciphertext': '%s'}".formatted(plain));
        });
  }

  @Test
  void data_keys() {
    assertSameResponses(
        session -> {
          session.post("datakey/wrapped/k", "");
          session.post("keys/k", "");
          session.post("datakey/wrapped/k", "");
          session.post("datakey/other/k", "");
          for (String body : List.of("", "{'bits': 128}", "{'bits': '512'}", "{'bits': 64}")) {
            session.post("datakey/plaintext/k", body);
          }
        });
  }

  @Test
  void batches() {
    assertSameResponses(
        session -> {
          String good =
              "{'ciphertext': '%s', 'reference': 'good'}".formatted(session.encrypt("k", HELLO));
          String bad =
              "{'ciphertext': '%s', 'reference': 'bad'}".formatted(session.encrypt("other", HELLO));
          for (String options : List.of("", ", 'partial_failure_response_code': 207")) {
            for (String items :
                List.of(
                    HELLO + "," + HELLO,
                    HELLO + ", {'plaintext': '!'}",
                    "{'plaintext': '!'}",
                    "")) {
              session.post("encrypt/k", "{'batch_input': [%s]%s}".formatted(items, options));
            }
            for (String items :
                List.of(good, bad + "," + good, bad, good + ", {'ciphertext': 'x'}", "")) {
              session.post("decrypt/k", "{'batch_input': [%s]%s}".formatted(items, options));
              session.post("rewrap/k", "{'batch_input': [%s]%s}".formatted(items, options));
            }
          }
          session.post(
              "encrypt/k", "{'plaintext': 'ignored', 'batch_input': [%s]}".formatted(HELLO));
          session.post("decrypt/none", "{'batch_input': [%s]}".formatted(good));
        });
  }

  @Test
  void every_endpoint_requires_the_same_capability() {
    assertSameResponses(
        session -> {
          String ciphertext = "{'ciphertext': '%s'}".formatted(session.encrypt("k", HELLO));
          session.post("keys/k/config", "{'min_encryption_version': 1}");
          for (Capability capability : Capability.values()) {
            session.sendWith(capability, "LIST", "keys/", "");
            session.sendWith(capability, "GET", "keys/k", "");
            session.sendWith(capability, "POST", "keys/k", "");
            session.sendWith(capability, "POST", "keys/new-" + capability, "");
            session.sendWith(capability, "DELETE", "keys/k", "");
            session.sendWith(capability, "POST", "keys/k/rotate", "");
            session.sendWith(capability, "POST", "keys/k/config", "{'min_decryption_version': 1}");
            session.sendWith(capability, "POST", "keys/k/trim", "{'min_available_version': 1}");
            session.sendWith(capability, "POST", "encrypt/k", HELLO);
            session.sendWith(capability, "POST", "encrypt/implicit-" + capability, HELLO);
            session.sendWith(capability, "POST", "decrypt/k", ciphertext);
            session.sendWith(capability, "POST", "rewrap/k", ciphertext);
            session.sendWith(capability, "POST", "datakey/plaintext/k", "");
            session.sendWith(capability, "POST", "datakey/wrapped/k", "");
          }
        });
  }

  /** Sends requests to a new mount, and keeps a transcript. In bodies, ' stands for ". */
  private static final class Session {
    private final TestHttpClient http;
    private final String rootToken;
    private final String limitedToken;
    private final List<String> transcript = new ArrayList<>();

    Session(Servers.Server server) {
      http =
          new TestHttpClient(URI.create(server.url()).getPort(), Credentials.trusting(server.ca()));
      rootToken = server.token();
      limitedToken =
          exchange(
                  rootToken,
                  "POST",
                  "auth/token/create",
                  Json.write(Map.of("policies", List.of(MOUNT))))
              .text("auth.client_token");
    }

    List<String> run(Consumer<Session> scenario) {
      exchange(rootToken, "DELETE", "sys/mounts/" + MOUNT, "").expect(204);
      exchange(rootToken, "POST", "sys/mounts/" + MOUNT, "{'type': 'transit'}").expect(204);
      scenario.accept(this);
      return transcript;
    }

    String encrypt(String key, String body) {
      return send("POST", "encrypt/" + key, body).expect(200).text("data.ciphertext");
    }

    void post(String path, String body) {
      send("POST", path, body);
    }

    @CanIgnoreReturnValue
    Reply send(String method, String path, String body) {
      Reply reply = exchange(rootToken, method, MOUNT + "/" + path, body);
      Object content =
          reply.body().isEmpty()
              ? ""
              : comparable("", reply.field(reply.field("data") == null ? "errors" : "data"));
      String line = "%s %s %s -> %s %s".formatted(method, path, body, reply.status(), content);
      transcript.add(line.replaceAll("(vault:v\\d+:)[\\w+/=]+", "$1..."));
      return reply;
    }

    /** Sends a request with a token that has one capability, on exactly this path. */
    void sendWith(Capability capability, String method, String path, String body) {
      Map<String, String> policy =
          Map.of("policy", Rule.of(MOUNT + "/" + path, capability).toString());
      exchange(rootToken, "PUT", "sys/policies/acl/" + MOUNT, Json.write(policy)).expect(204);
      Reply reply = exchange(limitedToken, method, MOUNT + "/" + path, body);
      transcript.add("%s %s with %s -> %s".formatted(method, path, capability, reply.status()));
    }

    private Reply exchange(String token, String method, String path, String body) {
      HttpResponse<String> response =
          http.send(method, "/v1/" + path, body.replace('\'', '"'), "X-Vault-Token", token);
      return new Reply(response.statusCode(), response.body());
    }

    /** Sorts fields, and masks timestamps, random keys, and the wording of errors. */
    private static Object comparable(String name, @Nullable Object json) {
      if (json instanceof Map<?, ?> object) {
        Map<String, Object> sorted = new TreeMap<>();
        object.forEach(
            (key, value) -> sorted.put(key.toString(), comparable(key.toString(), value)));
        // The two intended differences: Pawl derives no keys, and a failed item has no plaintext.
        sorted.remove("supports_derivation");
        if (sorted.containsKey("error")) {
          sorted.remove("plaintext", "");
        }
        return sorted;
      }
      if (json instanceof List<?> list) {
        return list.stream().map(item -> comparable(name, item)).toList();
      }
      String text = String.valueOf(json);
      if (name.isEmpty() || name.equals("error")) {
        return PHRASES.stream().filter(text::contains).toList();
      }
      if (name.matches("\\d+")) {
        return text.replaceAll("\\d", "#");
      }
      return name.equals("plaintext") && text.length() > 20 ? text.length() + " characters" : text;
    }
  }
}
