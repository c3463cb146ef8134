// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An immutable index of sentinels, for resolving a name that another process has sent. */
public final class Sentinels {
  public static final Sentinels CORE = new Sentinels(List.of(CoreError.values()));

  private final Map<String, Sentinel> byName = new LinkedHashMap<>();

  private Sentinels(List<Sentinel> sentinels) {
    for (Sentinel sentinel : sentinels) {
      Sentinel other = byName.put(sentinel.name(), sentinel);
      checkArgument(other == null, "Error name %s is used twice. Choose another.", sentinel.name());
    }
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
