// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An immutable index of sentinels, for resolving a name that another process has sent. */
public final class Sentinels {
  public static final Sentinels CORE = new Sentinels(List.of(CoreError.values()));

  private final ImmutableMap<String, Sentinel> byName;

  private Sentinels(List<Sentinel> sentinels) {
    byName = Maps.uniqueIndex(sentinels, Sentinel::name);
  }

  /**
   * Returns an index that also has the given sentinels.
   *
   * @throws IllegalArgumentException if two different sentinels have the same name
   */
  public Sentinels with(Sentinel... more) {
    return new Sentinels(Stream.concat(stream(), Stream.of(more)).distinct().toList());
  }

  public Optional<Sentinel> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public Stream<Sentinel> stream() {
    return byName.values().stream();
  }
}
