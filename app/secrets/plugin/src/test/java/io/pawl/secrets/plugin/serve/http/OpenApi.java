// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.MoreCollectors;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import io.pawl.secrets.server.http.Routes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The OpenAPI description of the native API. */
final class OpenApi {
  static final String NAME = "docs/secrets/reference/openapi.yaml";
  static final Path FILE = Path.of("../../..", NAME);

  private static final String VARIABLE = "\\{\\w+}";

  private final JsonNode root;
  private final SchemaRegistry validators = SchemaRegistry.withDialect(Dialects.getOpenApi30());

  /** A method and a path. Its query parameters may select one of several routes. */
  final class Endpoint {
    private final String method;
    private final String path;
    private final JsonNode operation;

    private Endpoint(String method, String path) {
      this.method = Ascii.toUpperCase(method);
      this.path = path;
      this.operation = root.path("paths").path(path).path(method);
    }

    /** The routes that this endpoint stands for, in the syntax of {@link Routes}. */
    List<String> routes() {
      String plain = method + " " + path.replaceAll(VARIABLE, "*");
      List<JsonNode> selectors =
          parameters("query").filter(it -> it.path("x-selects-route").asBoolean()).toList();
      List<String> routes = new ArrayList<>();
      if (selectors.stream().noneMatch(it -> it.path("required").asBoolean())) {
        routes.add(plain);
      }
      selectors.stream().flatMap(OpenApi::queries).forEach(it -> routes.add(plain + "?" + it));
      return routes;
    }

    /** The requests in {@code routes.txt} for these routes. */
    List<RouteExpectation> samples() throws IOException {
      List<String> routes = routes();
      return RouteExpectation.all().filter(sample -> routes.contains(sample.route())).toList();
    }

    /** The parameters in the {@code query} or the {@code header}. */
    Stream<JsonNode> parameters(String location) {
      return Stream.of(root.path("paths").path(path), operation)
          .flatMap(owner -> owner.path("parameters").valueStream())
          .map(OpenApi.this::resolve)
          .filter(parameter -> parameter.path("in").asText().equals(location));
    }

    Optional<JsonNode> jsonRequest() {
      return Optional.ofNullable(
          operation.at("/requestBody/content/application~1json").get("schema"));
    }

    /** The statuses that have a response of their own, and {@code default}. */
    Set<String> statuses() {
      return fieldNames(operation.path("responses"));
    }

    JsonNode response(String status) {
      return resolve(operation.path("responses").path(status));
    }

    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  OpenApi() throws IOException {
    root = new YAMLMapper().readTree(FILE.toFile());
  }

  List<Endpoint> endpoints() {
    return root.path("paths")
        .propertyStream()
        .flatMap(
            path ->
                fieldNames(path.getValue()).stream()
                    .filter(field -> !field.equals("parameters"))
                    .map(method -> new Endpoint(method, path.getKey())))
        .toList();
  }

  /** The endpoint that serves a request. */
  Endpoint endpoint(String method, String target) {
    String path = Splitter.on('?').splitToList(target).get(0);
    return endpoints().stream()
        .filter(it -> it.method.equals(method) && path.matches(it.path.replaceAll(VARIABLE, ".+")))
        .collect(MoreCollectors.onlyElement());
  }

  JsonNode schemas() {
    return root.at("/components/schemas");
  }

  /** Follows a {@code $ref}, if the node has one. */
  JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? root.at(node.get("$ref").asText().substring(1)) : node;
  }

  /** Returns the ways in which a JSON document violates a schema. Unknown fields count too. */
  List<String> violations(JsonNode schema, String json) {
    ObjectNode standalone = schema.deepCopy();
    JsonNode closed = schemas().deepCopy();
    closed.forEach(record -> ((ObjectNode) record).put("additionalProperties", false));
    standalone.putObject("components").set("schemas", closed);
    return validators.getSchema(standalone).validate(json, InputFormat.JSON).stream()
        .map(Object::toString)
        .toList();
  }

  static Set<String> fieldNames(JsonNode object) {
    return ImmutableSet.copyOf(object.fieldNames());
  }

  /** The query strings with which a parameter selects a route. */
  private static Stream<String> queries(JsonNode selector) {
    String name = selector.path("name").asText();
    JsonNode schema = selector.path("schema");
    if (schema.has("enum")) {
      return schema.get("enum").valueStream().map(value -> name + "=" + value.asText());
    }
    return Stream.of(schema.path("type").asText().equals("boolean") ? name + "=true" : name);
  }
}
