// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.restore;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.RowCheck;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;

/**
 * Restores a backup on three members while a client writes, leaders change and members restart. A
 * restore takes effect completely or not at all, and loses no write that was acknowledged.
 */
final class RestoreProperties {
  /** Makes the backup span several parts, and the clearing several pages. */
  private static final String LARGE = "x".repeat(70_000);

  private static final int PART_BYTES = 80_000;
  private static final int STEPS = 14;

  /** What happens before a step of the operator or the leader. */
  enum Event {
    WRITE,
    WRITE_AGAIN,
    ELECTION,
    RESTART_UPLOADER,
    RESTART_OTHER,
    LOSE_STORE,
    SLOW_FOLLOWERS,
    DENIAL
  }

  @Property(tries = 16, seed = "1")
  void a_restore_is_atomic_and_loses_no_write(@ForAll @Size(STEPS) List<Event> events) {
    Run run = new Run();
    for (Event event : events) {
      run.inject(event);
      run.step();
    }
    Statistics.collect(run.verify());
    Statistics.coverage(
        coverage -> Stream.of(true, false).forEach(it -> coverage.check(it).count(n -> n > 0)));
  }

  private static final class Run {
    private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
    private final List<String> denied = new ArrayList<>();
    private final List<String> writtenBefore = new ArrayList<>();
    private final List<String> writtenAfter = new ArrayList<>();
    private final InMemoryRestore restore;
    private Optional<Bytes> undo = Optional.empty();
    private boolean isCommitted;
    private boolean hasGivenUp;
    private int names;

    Run() {
      IntStream.range(0, 3).forEach(i -> put("large/" + i, LARGE).expect(204));
      put("state", "backed up").expect(204);
      Bytes backup = InMemoryRestore.backUp(api);
      put("state", "later").expect(204);
      restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    }

    private Reply put(String name, String value) {
      return api.operator.send("PUT", "values/" + name, value);
    }

    void inject(Event event) {
      switch (event) {
        case WRITE, WRITE_AGAIN -> write("write/" + names++);
        case ELECTION -> api.deposeLeader();
        case RESTART_UPLOADER -> api.restart(0, /* losesStore= */ false);
        case RESTART_OTHER -> api.restart(1, /* losesStore= */ false);
        case LOSE_STORE -> api.restart(2, /* losesStore= */ true);
        case SLOW_FOLLOWERS -> {
          api.advance(Duration.ofSeconds(1));
          api.pauseFollowers(Duration.ofMillis(300));
        }
        case DENIAL -> deny("intruder" + names++);
      }
      Reply read = api.operator.get("values/state");
      if (read.status() != 503) {
        assertThat(read.body()).isEqualTo(isCommitted ? "backed up" : "later");
      }
    }

    private void write(String name) {
      if (put(name, name).status() == 204) {
        (isCommitted ? writtenAfter : writtenBefore).add(name);
      }
    }

    private void deny(String principal) {
      if (api.operator.send("DELETE", "access/app:" + principal + "?new=true", "").status()
          == 200) {
        denied.add(principal);
      }
    }

    /** The operator's next request, or a few of the leader's steps. */
    void step() {
      if (isCommitted || hasGivenUp) {
        api.startJobs();
        api.advance(Duration.ofMillis(15));
      } else if (!restore.isUploaded()) {
        hasGivenUp = restore.upload(PART_BYTES).status() != 200;
      } else if (undo.isEmpty()) {
        restore.freeze().expect(200);
        undo = Optional.of(InMemoryRestore.backUp(api));
      } else {
        restore.commit().expect(200);
        isCommitted = true;
      }
    }

    /** Lets the leader end the restore by itself, and returns whether it was committed. */
    boolean verify() {
      IntStream.range(0, 5).forEach(i -> api.runJobs());
      assertThat(restore.outcome()).isEqualTo(isCommitted ? "finished" : "abandoned");
      assertServes(isCommitted ? "backed up" : "later", isCommitted ? writtenAfter : writtenBefore);
      if (isCommitted) {
        writtenBefore.forEach(name -> api.operator.get("values/" + name).expect(404));
        InMemoryRestore.run(api, undo.orElseThrow(), /* keepTokens= */ false);
        assertServes("later", writtenBefore);
      }
      return isCommitted;
    }

    private void assertServes(String state, List<String> written) {
      api.operator.get("values/state").expect(200, state);
      api.operator.get("values/large/2").expect(200, LARGE);
      written.forEach(name -> api.operator.get("values/" + name).expect(200, name));
      denied.forEach(name -> api.withCertificate(name).get("values/state").expect(403, "deny"));
      api.advance(Duration.ofSeconds(1));
      assertThat(api.states().stream().map(State::digest).distinct()).hasSize(1);
      State rows = api.states().get(0);
      new RowCheck(Server.catalogOf(List.of(KV, TRANSIT))).verify(rows);
      assertThat(sizeOf(rows, "!restore-")).as("what is left of the restore").isZero();
      assertThat(rows.counter(Bytes.utf8("!policy-bytes"))).isEqualTo(sizeOf(rows, "!policy|"));
    }

    private static long sizeOf(State state, String table) {
      Bytes prefix = Bytes.utf8(table);
      return state
          .page(prefix, prefix, 1000, (rest, row) -> prefix.length() + rest.length() + row.length())
          .items()
          .stream()
          .mapToLong(Integer::longValue)
          .sum();
    }
  }
}
