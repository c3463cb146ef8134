// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.UninitializedNode;
import io.pawl.secrets.plugin.serve.http.OpenApi.Endpoint;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.RouteProbes;
import io.pawl.secrets.server.http.Routes;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Compares the operations in the OpenAPI description with what the routes read from a request. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpenApiRequestsTest {
  private final OpenApi description = new OpenApi();
  private final InMemoryApi api = new InMemoryApi(Features.ALL);
  private final Routes member = api.nativeRoutes();
  private final Routes standby = UninitializedNode.nativeRoutes();

  OpenApiRequestsTest() throws IOException {}

  @Test
  void the_description_is_valid_openapi() throws IOException {
    ParseOptions options = new ParseOptions();
    options.setResolve(true);

    assertThat(
            new OpenAPIV3Parser()
                .readContents(Files.readString(OpenApi.FILE), null, options)
                .getMessages())
        .as("Errors in %s", OpenApi.NAME)
        .isEmpty();
  }

  @Test
  void exactly_the_native_routes_are_described() {
    Set<String> declared =
        Sets.union(Set.copyOf(member.declared()), Set.copyOf(standby.declared()));
    Set<String> described =
        description.endpoints().stream().flatMap(it -> it.routes().stream()).collect(toSet());

    assertThat(Sets.difference(declared, described))
        .as(
            "Routes to add to the paths in %s. Write a wildcard as {name}, and mark the parameter after a ? with x-selects-route",
            OpenApi.NAME)
        .isEmpty();
    assertThat(Sets.difference(described, declared))
        .as("Routes to remove from %s, because NativeApi does not have them", OpenApi.NAME)
        .isEmpty();
  }

  @Test
  void the_described_parameters_are_those_that_the_routes_read() throws IOException {
    for (Endpoint endpoint : description.endpoints()) {
      Set<String> query = new HashSet<>();
      Set<String> headers = new HashSet<>();
      for (RouteExpectation sample : endpoint.samples()) {
        for (Routes routes : List.of(member, standby)) {
          route(
              routes,
              sample,
              recordingTarget(sample, query),
              recordingHeaders(headers),
              sample.body());
        }
      }
      // The router reads the idempotency key, and a value's media type is part of its body.
      headers.remove("Content-Type");

      assertThat(names(endpoint, "query"))
          .as("The query parameters of %s in %s", endpoint, OpenApi.NAME)
          .containsExactlyInAnyOrderElementsOf(query);
      assertThat(names(endpoint, "header").filter(name -> !name.equals("Idempotency-Key")))
          .as("The header parameters of %s in %s", endpoint, OpenApi.NAME)
          .containsExactlyInAnyOrderElementsOf(headers);
    }
  }

  @Test
  void the_described_request_bodies_are_those_that_the_routes_parse() throws IOException {
    for (Endpoint endpoint : description.endpoints()) {
      Set<String> parsed = new HashSet<>();
      for (RouteExpectation sample : endpoint.samples()) {
        parsed.addAll(acceptedFields(sample));
      }
      Optional<JsonNode> schema = endpoint.jsonRequest().map(description::resolve);

      assertThat(schema.map(it -> OpenApi.fieldNames(it.path("properties"))).orElse(Set.of()))
          .as("The fields of the requestBody of %s in %s", endpoint, OpenApi.NAME)
          .containsExactlyInAnyOrderElementsOf(parsed);
    }
  }

  /** A route that parses a JSON body rejects an unknown field, and names the valid ones. */
  private List<String> acceptedFields(RouteExpectation sample) {
    try {
      route(
          member,
          sample,
          new QueryStringDecoder(sample.target()),
          new DefaultHttpHeaders(),
          "{\"?\": 0}");
      return List.of();
    } catch (Fault rejection) {
      Matcher fields = Pattern.compile("Valid fields: (.*)\\.").matcher(rejection.detail());
      assertThat(fields.find()).as(rejection.detail()).isTrue();
      return Splitter.on(", ").splitToList(fields.group(1));
    }
  }

  private void route(
      Routes routes,
      RouteExpectation sample,
      QueryStringDecoder target,
      HttpHeaders headers,
      String body) {
    RouteProbes.parse(routes, api.states().get(0), sample.method(), target, headers, body);
  }

  private static Stream<String> names(Endpoint endpoint, String location) {
    return endpoint.parameters(location).map(parameter -> parameter.path("name").asText());
  }

  private static QueryStringDecoder recordingTarget(RouteExpectation sample, Set<String> read) {
    return new QueryStringDecoder(sample.target()) {
      @Override
      public Map<String, List<String>> parameters() {
        return new HashMap<>(super.parameters()) {
          @Override
          public @Nullable List<String> get(Object name) {
            read.add((String) name);
            return super.get(name);
          }
        };
      }
    };
  }

  private static HttpHeaders recordingHeaders(Set<String> read) {
    return new DefaultHttpHeaders() {
      @Override
      public @Nullable String get(String name) {
        read.add(name);
        return super.get(name);
      }
    };
  }
}
