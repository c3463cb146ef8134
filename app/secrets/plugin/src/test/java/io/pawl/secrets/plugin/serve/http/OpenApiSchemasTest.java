// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.base.CaseFormat;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.graph.Traverser;
import com.google.common.primitives.Primitives;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.Promise;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.api.ValueApi;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the schemas in the OpenAPI description with the records of the same names. */
final class OpenApiSchemasTest {
  private static final List<Class<?>> APIS =
      List.of(
          Api.class,
          ValueApi.class,
          KeyApi.class,
          AccessApi.class,
          ClusterApi.class,
          OperatorApi.class,
          MemberApi.class);

  private static final Map<Class<?>, ObjectNode> SCALARS =
      Map.of(
          Boolean.class, typed("boolean"),
          Integer.class, typed("integer").put("format", "int32"),
          Long.class, typed("integer").put("format", "int64"),
          String.class, typed("string"),
          Instant.class, typed("string").put("format", "date-time"),
          Bytes.class, typed("string").put("format", "byte"));

  @Test
  void every_record_has_a_schema_with_the_same_fields_types_and_optionality() throws IOException {
    JsonNode described = new OpenApi().schemas();

    for (Class<?> record : records()) {
      JsonNode actual = withoutDescriptions(described.path(record.getSimpleName()));
      ObjectNode expected = schemaOf(record);
      assertThat(actual.equals(expected))
          .withFailMessage(
              "In %s, components.schemas.%s does not match %s. Apart from descriptions, it must be:%n%s",
              OpenApi.NAME,
              record.getSimpleName(),
              record.getCanonicalName(),
              new YAMLMapper().writeValueAsString(expected))
          .isTrue();
    }
    assertThat(OpenApi.fieldNames(described))
        .as("The schemas in %s. Remove those that have no record", OpenApi.NAME)
        .containsExactlyInAnyOrderElementsOf(records().stream().map(Class::getSimpleName).toList());
  }

  /** The records that the API classes declare, and those that their fields refer to. */
  private static List<Class<?>> records() {
    List<Class<?>> declared =
        Stream.concat(
                Stream.of(Problem.class, Promise.class),
                APIS.stream().flatMap(api -> Stream.of(api.getDeclaredClasses())))
            .filter(Class::isRecord)
            .toList();
    return ImmutableList.copyOf(
        Traverser.<Class<?>>forGraph(OpenApiSchemasTest::nestedRecords).breadthFirst(declared));
  }

  private static List<Class<?>> nestedRecords(Class<?> record) {
    return Stream.of(record.getRecordComponents())
        .<Class<?>>map(field -> elementOf(field.getGenericType()))
        .filter(Class::isRecord)
        .toList();
  }

  private static Class<?> elementOf(Type type) {
    return type instanceof ParameterizedType generic
        ? elementOf(generic.getActualTypeArguments()[0])
        : (Class<?>) type;
  }

  private static ObjectNode schemaOf(Class<?> record) {
    ObjectNode schema = typed("object");
    for (RecordComponent field : record.getRecordComponents()) {
      String name =
          CaseFormat.LOWER_CAMEL.to(
              CaseFormat.LOWER_UNDERSCORE, CharMatcher.is('_').trimTrailingFrom(field.getName()));
      if (field.getType() != Optional.class) {
        schema.withArrayProperty("required").add(name);
      }
      schema.withObjectProperty("properties").set(name, schemaOfField(field.getGenericType()));
    }
    return schema;
  }

  private static JsonNode schemaOfField(Type type) {
    if (type instanceof ParameterizedType generic) {
      JsonNode element = schemaOfField(generic.getActualTypeArguments()[0]);
      return generic.getRawType() == List.class ? typed("array").set("items", element) : element;
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isRecord()) {
      return object().put("$ref", "#/components/schemas/" + raw.getSimpleName());
    }
    if (raw.isEnum()) {
      ObjectNode schema = typed("string");
      for (Object constant : raw.getEnumConstants()) {
        schema.withArrayProperty("enum").add(Json.name((Enum<?>) constant));
      }
      return schema;
    }
    return requireNonNull(SCALARS.get(Primitives.wrap(raw)), raw + " has no JSON representation.");
  }

  private static JsonNode withoutDescriptions(JsonNode schema) {
    JsonNode copy = schema.deepCopy();
    if (copy instanceof ObjectNode object) {
      object.remove("description");
      object.path("properties").forEach(field -> ((ObjectNode) field).remove("description"));
    }
    return copy;
  }

  private static ObjectNode typed(String type) {
    return object().put("type", type);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
