// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.pawl.domain.visibility.Internal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Every error that a node can report, for resolving a name that another process has sent.
@Internal
public final class Sentinels {
  public static final List<Sentinel> ALL =
      Stream.<Sentinel[]>of(
              CoreError.values(),
              LogError.values(),
              StoreError.values(),
              KekError.values(),
              ClusterError.values(),
              RequestError.values())
          .flatMap(Stream::of)
          .toList();

  /// Building this index fails if two errors share a name.
  private static final ImmutableMap<String, Sentinel> BY_NAME =
      Maps.uniqueIndex(ALL, Sentinel::name);

  private Sentinels() {}

  public static Optional<Sentinel> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }
}
