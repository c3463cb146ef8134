// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import java.util.List;

/**
 * A generated value that may refer to the state, such as "a put with the current ETag".
 *
 * <p>Templates are generated up front and resolved only when their action runs. That keeps actions
 * independent of each other, so jqwik can drop any of them while it shrinks a failing chain.
 */
interface Template<T> {
  T resolve(Model model);

  static <T> Template<T> constant(T value) {
    return model -> value;
  }

  static <T> List<T> resolveAll(List<Template<T>> templates, Model model) {
    return templates.stream().map(template -> template.resolve(model)).toList();
  }
}
