// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonTable;
import java.time.Duration;
import java.util.stream.Stream;

/** Makes room for new people at a login method, and forgets those of a removed one. */
public final class PersonEviction implements Job {
  /**
   * Longer than that of a sweep, because a table in which nobody can be evicted is scanned again.
   */
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  @Override
  public Stream<Step> plan(State state, long now) {
    return Streams.stream(
            Iterators.partition(
                PersonTable.evictions(state).iterator(), PersonChange.Evict.MAX_PEOPLE))
        .map(
            batch ->
                propose -> propose.apply(new PersonChange.Evict(batch)).thenApply(Result::orThrow));
  }
}
