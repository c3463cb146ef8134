// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** An import appends to a secret only if everything that Pawl holds of it came from Vault. */
final class HistoryProperties {
  private static final int RETAINED = 4;

  enum Version {
    READABLE,
    DELETED,
    DESTROYED
  }

  private static History inVault(List<Version> versions) {
    long oldest = Math.max(1, versions.size() - RETAINED + 1);
    Map<Long, Data> readable = new HashMap<>();
    Set<Long> deleted = new HashSet<>();
    for (long number = oldest; number <= versions.size(); number++) {
      switch (versions.get((int) number - 1)) {
        case READABLE -> readable.put(number, new Data(Map.of("number", number)));
        case DELETED -> deleted.add(number);
        case DESTROYED -> {}
      }
    }
    return new History(oldest, versions.size(), readable, deleted);
  }

  /** What an import leaves in Pawl after it has copied versions up to {@code current}. */
  private static History copyOf(History source, long current) {
    Map<Long, Data> readable = new HashMap<>(source.readable());
    readable.keySet().removeIf(number -> number > current);
    return new History(Math.max(1, current - RETAINED + 1), current, readable, Set.of());
  }

  private static History withCurrent(History history, Data data) {
    Map<Long, Data> readable = new HashMap<>(history.readable());
    readable.put(history.current(), data);
    return new History(history.oldest(), history.current(), readable, history.deleted());
  }

  @Property
  void an_import_resumes_after_any_write(@ForAll @Size(max = 8) List<Version> versions) {
    History source = inVault(versions);

    for (long current = 1; current <= source.current(); current++) {
      History copy = copyOf(source, current);
      assertThat(copy.compareWith(source))
          .isEqualTo(current == source.current() ? Status.IDENTICAL : Status.MISSING);
      if (!source.readable().containsKey(current)) {
        assertThat(withCurrent(copy, History.PLACEHOLDER).compareWith(source))
            .isEqualTo(Status.MISSING);
      }
    }
  }

  @Property
  void a_version_written_to_pawl_is_a_difference(
      @ForAll @Size(max = 8) List<Version> versions, @ForAll @IntRange(min = 1, max = 9) int own) {
    History source = inVault(versions);
    History copy = withCurrent(copyOf(source, own), new Data(Map.of("own", true)));

    assertThat(copy.compareWith(source)).isEqualTo(Status.DIFFERENT);
  }

  @Property
  void a_deletion_on_either_side_is_a_difference(@ForAll @Size(max = 8) List<Version> versions) {
    History source = inVault(versions);

    for (long number : source.readable().keySet()) {
      Map<Long, Data> rest = new HashMap<>(source.readable());
      rest.remove(number);
      History changed = new History(source.oldest(), source.current(), rest, Set.of(number));
      assertThat(changed.compareWith(source)).isEqualTo(Status.DIFFERENT);
      assertThat(copyOf(source, source.current()).compareWith(changed)).isEqualTo(Status.DIFFERENT);
    }
  }
}
