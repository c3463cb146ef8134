// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.RingRotation;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.features.transit.state.TransitVersion;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a version to each transit key whose period has passed or whose epochs are running out. It
 * reads every transit key, so it should run rarely.
 */
public record TransitRotation(StorageCipher storage, TransitCipher transit) implements Job {
  private static final Logger LOG = LoggerFactory.getLogger(TransitRotation.class);

  @Override
  public Stream<Step> plan(State state, long now) {
    Set<Long> fullMounts = new HashSet<>();
    return TransitTable.allKeys(state)
        .flatMap(key -> versionToReplace(key, state, now).stream())
        .map(latest -> rotate(latest, fullMounts, state, now));
  }

  private static Optional<TransitVersion> versionToReplace(TransitKey key, State state, long now) {
    long period = key.autoRotatePeriod();
    return TransitTable.version(state, key.name(), key.latestVersion())
        .filter(it -> RingRotation.isDue(it.id(), now - it.material().createdAt(), period, state));
  }

  /** Rotates a key, unless its mount has proved full in this plan. Other mounts are unaffected. */
  private Step rotate(TransitVersion latest, Set<Long> fullMounts, State state, long now) {
    TransitName name = latest.name();
    return propose -> {
      if (fullMounts.contains(name.mount())) {
        return completedFuture(null);
      }
      return storage
          .sealer(Threads.DIRECT)
          .thenApply(sealer -> transit.generate(name, sealer, state, now))
          .thenApply(material -> new TransitChange.Rotate(name, Optional.of(latest.id()), material))
          .thenCompose(change -> propose.apply(change))
          .thenAccept(result -> report(name, result, fullMounts));
    };
  }

  private static void report(TransitName name, Result result, Set<Long> fullMounts) {
    if (result instanceof Refused refused && refused.sentinel() == TransitError.TRANSIT_KEYS_FULL) {
      fullMounts.add(name.mount());
      LOG.warn("Cannot rotate transit key {}. {}", name.value(), refused.detail());
    } else if (result.orThrow().version() > 0) {
      LOG.info("Rotated transit key {}.", name.value());
    }
  }
}
