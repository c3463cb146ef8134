// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a mount, a role or a login configuration that affect neither tokens nor data. They
 * are stored because clients such as Terraform expect to read back what they have written.
 *
 * <pre>
 * annotations   count u16, at least 1 | each, in ascending order: len u16 | name | len u16 | value
 * </pre>
 */
public record Annotations(SortedMap<String, String> byName) {
  public static final Annotations NONE = new Annotations(ImmutableSortedMap.of());

  private static final int MAX_VALUE_LENGTH = 512;

  public Annotations {
    byName = ImmutableSortedMap.copyOf(byName);
    byName.forEach(
        (name, value) ->
            checkArgument(
                value.length() <= MAX_VALUE_LENGTH,
                "%s must not exceed %s characters.",
                name,
                MAX_VALUE_LENGTH));
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public Annotations with(String name, String value) {
    SortedMap<String, String> changed = new TreeMap<>(byName);
    changed.put(name, value);
    return new Annotations(changed);
  }

  public Annotations without(String name) {
    return new Annotations(Maps.filterKeys(byName, other -> !other.equals(name)));
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.strings(byName);
  }

  public static Annotations read(ByteReader in) {
    Annotations annotations = new Annotations(in.strings("annotations"));
    in.require(!annotations.isEmpty(), "Empty annotations must be omitted.");
    return annotations;
  }
}
