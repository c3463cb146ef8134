// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import io.pawl.secrets.server.state.Annotations;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A field that is stored among the {@link Annotations}, unless it has its default value. */
public record AnnotationField(String name, String defaultValue) {
  /** The change that a request asks for. A missing or empty field keeps its value. */
  public UnaryOperator<Annotations> read(Fields fields) {
    Optional<String> sent = fields.nonEmpty(name);
    return current -> sent.map(value -> set(current, value)).orElse(current);
  }

  Annotations set(Annotations current, String value) {
    return value.equals(defaultValue) ? current.without(name) : current.with(name, value);
  }

  public String valueIn(Annotations annotations) {
    return annotations.get(name).orElse(defaultValue);
  }
}
