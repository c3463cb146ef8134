// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/// Finds the keys that a running member's [LogAuthenticator] would need at a restart.
public final class RequiredKeys implements LogVisitor {
  private final Set<DekId> keys = new HashSet<>();

  private RequiredKeys() {}

  public static Set<DekId> of(StoredLog log) {
    RequiredKeys required = new RequiredKeys();
    try {
      LogReader.read(log, required);
      log.configuration().read().ifPresent(required::entry);
      return required.keys;
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot read %s.", log.directory());
    }
  }

  @Override
  public void entry(StoredEntry entry) {
    entry.requiredKey().ifPresent(keys::add);
  }

  @Override
  public void damaged(long offset, String reason) {
    throw LogError.LOG_DAMAGED.fault("At offset %s: %s", offset, reason);
  }
}
