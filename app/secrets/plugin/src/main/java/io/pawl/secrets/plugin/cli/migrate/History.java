// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import com.google.common.collect.Sets;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The versions of a KV version 2 secret on one server.
 *
 * <p>An import preserves version numbers. In place of each version that Vault cannot return, it
 * writes a {@link #PLACEHOLDER} and destroys it.
 *
 * @param oldest the first version that the server still retains
 * @param current the latest version, or 0 if there is none
 * @param deleted the versions that can be undeleted, but not read
 */
record History(long oldest, long current, Map<Long, Data> readable, Set<Long> deleted) {
  static final History EMPTY = new History(1, 0, Map.of(), Set.of());
  static final Data PLACEHOLDER = Data.EMPTY;

  static History read(VaultApiClient server, String dataPath, Data metadata) {
    long oldest = Math.max(1, metadata.number("oldest_version"));
    long current = metadata.number("current_version");
    Map<Long, Data> readable = new TreeMap<>();
    Set<Long> deleted = new TreeSet<>();
    for (long version = oldest; version <= current; version++) {
      if (!metadata.object("versions").object(Long.toString(version)).flag("destroyed")) {
        Data secret = server.read(dataPath, version).orElse(null);
        if (secret == null) {
          deleted.add(version);
        } else {
          readable.put(version, secret.object("data"));
        }
      }
    }
    return new History(oldest, current, readable, deleted);
  }

  /** Returns {@code MISSING} if appending the source's later versions would complete this copy. */
  Status compareWith(History source) {
    Set<Long> versions =
        Sets.union(Sets.union(readable.keySet(), deleted), source.readable.keySet());
    boolean isRelated = versions.stream().anyMatch(version -> hasSameData(version, source));
    // A version that only one side still retains cannot be compared. It is no conflict if other
    // versions show that this is a copy.
    long first = isRelated ? Math.max(oldest, source.oldest) : 1;
    boolean isPrefix =
        current <= source.current
            && versions.stream()
                .filter(version -> version >= first && version <= current)
                .allMatch(version -> agreesOn(version, source));
    if (!isPrefix) {
      return Status.DIFFERENT;
    }
    return current < source.current || endsInPlaceholder(source)
        ? Status.MISSING
        : Status.IDENTICAL;
  }

  private boolean agreesOn(long version, History source) {
    return hasSameData(version, source)
        || (deleted.contains(version) && source.deleted.contains(version))
        || (version == current && endsInPlaceholder(source));
  }

  private boolean hasSameData(long version, History source) {
    Data data = readable.get(version);
    return data != null && data.equals(source.readable.get(version));
  }

  /** Whether an import was interrupted between writing a placeholder and destroying it. */
  boolean endsInPlaceholder(History source) {
    return PLACEHOLDER.equals(readable.get(current)) && !source.readable.containsKey(current);
  }
}
