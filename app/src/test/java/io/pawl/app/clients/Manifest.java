// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.clients;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A Kubernetes object, or a part of one. Paths are field names separated by dots. */
record Manifest(@Nullable Object json) {
  Manifest at(String path) {
    Object value = json;
    for (String field : Splitter.on('.').split(path)) {
      value = value instanceof Map<?, ?> fields ? fields.get(field) : null;
    }
    return new Manifest(value);
  }

  boolean has(String path) {
    return at(path).json() != null;
  }

  boolean isTrue(String path) {
    return has(path) && text(path).equals("true");
  }

  String text(String path) {
    return requireNonNull(at(path).json(), path).toString();
  }

  List<Manifest> list(String path) {
    return ((List<?>) requireNonNull(at(path).json(), path)).stream().map(Manifest::new).toList();
  }

  /** Returns the element of a list that has the given name. */
  Manifest named(String path, String name) {
    return list(path).stream().filter(it -> it.text("name").equals(name)).collect(onlyElement());
  }

  Map<String, String> map(String path) {
    Map<String, String> entries = new TreeMap<>();
    ((Map<?, ?>) requireNonNull(at(path).json(), path))
        .forEach((key, value) -> entries.put(String.valueOf(key), String.valueOf(value)));
    return entries;
  }
}
