// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.features.kv.ValueFixtures.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.kv.service.ChangeFeed;
import io.pawl.secrets.features.kv.service.ChangeFeed.Batch;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.FeedEvent;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValuePrefix;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.features.kv.state.ChangedValue;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.pipeline.Request;
import io.pawl.secrets.server.service.access.Grant;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ChangeFeedTest {
  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueReads reads = follower.member.server.require(ValueReads.class);
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);
  private final InMemoryMember member = follower.member;
  private final ChangeFeed feed;

  ChangeFeedTest() {
    follower.commitElsewhere(ValueFixtures.allow("bob", Level.READ, ""));
    feed = watch("app/", Optional.empty());
  }

  @Test
  void a_batch_contains_only_changes_under_the_prefix() {
    put("app/a");
    put("other/a");

    assertThat(nextBatch().events())
        .extracting(event -> event.value().name().value())
        .containsExactly("app/a");
    assertThat(nextBatch().events()).isEmpty();
  }

  @Test
  void a_batch_contains_only_changes_that_the_current_policies_reveal() {
    put(List.of("app/a", "app/private/b"));
    List<Rule> rules = new ArrayList<>(Grant.of(Level.READ, KvMounts.DEFAULT, "app/").rules());
    rules.add(Rule.of("secret/data/app/private/*", Capability.DENY));
    follower.commitElsewhere(new PolicyChange.Put(Policy.of(PolicyName.ownedBy("bob"), rules)));
    follower.catchUp();

    assertThat(nextBatch().events())
        .extracting(event -> event.value().name().value())
        .containsExactly("app/a");
  }

  @Test
  void a_feed_ignores_other_mounts_and_ends_with_its_own() {
    follower.commitElsewhere(
        new MountChange.Add(new Mount("team/", 0, KvMounts.V2, Mount.Settings.UNSET)));
    follower.catchUp();
    Mount team = MountTable.get(follower.leader.readableState(), "team/").orElseThrow();
    follower.succeed(
        writes.put(new Edit.Store(ValuePath.of(team, "app/a"), Condition.NONE, "", Bytes.EMPTY)));
    follower.catchUp();
    assertThat(nextBatch().events()).isEmpty();

    follower.commitElsewhere(new MountChange.Remove("secret/"));
    follower.catchUp();

    assertThatThrownBy(this::nextBatch).hasMessageContaining("MOUNT_CHANGED");
  }

  @Test
  void no_change_is_delivered_after_the_principal_is_denied() {
    follower.commitElsewhere(AccessFixtures.deny("bob"));
    put("app/a");

    assertThatThrownBy(this::nextBatch).hasMessageContaining("NOT_PERMITTED");
    assertThat(member.auditLog)
        .map(record -> record.operation() + " " + record.outcome())
        .endsWith("value.watch NOT_PERMITTED");
  }

  @Test
  @Tag("faults")
  void a_client_that_falls_behind_large_transactions_gets_an_error_instead_of_a_gap() {
    List<Edit> edits =
        IntStream.range(0, 1000)
            .mapToObj(i -> path("app/" + i + "x".repeat(500)))
            .<Edit>map(name -> new Edit.Store(name, Condition.NONE, "", Bytes.EMPTY))
            .toList();
    for (int i = 0; i < 135; i++) {
      follower.succeed(writes.transact(edits));
    }
    follower.catchUp();

    assertThatThrownBy(this::nextBatch).hasMessageContaining("CHANGES_FORGOTTEN");
  }

  @Test
  void a_feed_ends_when_its_member_loses_the_quorum() {
    follower.hasQuorum = false;

    assertThatThrownBy(this::nextBatch).hasMessageContaining("NO_LEADER");
  }

  @Test
  void a_client_that_falls_too_far_behind_gets_an_error_instead_of_a_gap() {
    Command refused =
        new Write(0, List.of(new Delete(new ValueName("none"), Condition.NONE, false)));
    follower.commit(
        LongStream.rangeClosed(0, ChangeTable.RETENTION)
            .mapToObj(i -> new Proposal(new RequestId(0, 0, i), refused))
            .toList());
    follower.catchUp();

    assertThatThrownBy(this::nextBatch).hasMessageContaining("CHANGES_FORGOTTEN");
  }

  @Test
  void a_feed_that_is_never_idle_also_ends_when_its_member_loses_the_quorum() {
    put(longNames("app/", 100));
    assertThat(nextBatch().events()).isNotEmpty();
    follower.hasQuorum = false;
    sleep(Duration.ofSeconds(2));

    assertThatThrownBy(this::nextBatch).hasMessageContaining("NO_LEADER");
  }

  @Test
  void a_feed_that_starts_after_an_outage_is_not_affected_by_it() {
    follower.hasQuorum = false;
    assertThatThrownBy(this::nextBatch).hasMessageContaining("NO_LEADER");
    follower.hasQuorum = true;

    ChangeFeed later = watch("app/", Optional.empty());
    put("app/a");

    assertThat(names(follower.await(later.next()))).containsExactly("app/a");
  }

  @Test
  void an_idle_feed_ends_after_a_revocation_even_if_nothing_changes() {
    CompletableFuture<Batch> waiting = feed.next();
    settle();
    follower.commitElsewhere(AccessFixtures.deny("bob"));

    assertThatThrownBy(() -> follower.await(waiting)).hasMessageContaining("NOT_PERMITTED");
  }

  @Test
  void large_revisions_arrive_in_small_batches_and_are_read_only_once() {
    List<String> written = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      List<String> names = longNames("app/" + i, 300);
      put(names);
      written.addAll(names);
    }
    follower.engine.resetCounts();

    List<String> received = new ArrayList<>();
    while (received.size() < written.size()) {
      List<String> batch = names(nextBatch());
      assertThat(batch.size() * ValueName.MAX_LENGTH).isBetween(1, 5 << 10);
      received.addAll(batch);
    }

    assertThat(received).isEqualTo(written);
    assertThat(follower.engine.scans).as("a page per revision").isEqualTo(3);
  }

  @Test
  void a_write_costs_one_scan_however_many_feeds_it_wakes() {
    List<CompletableFuture<Batch>> waiting = idleFeeds(500, i -> "app/");

    put("app/a");
    settle();

    assertThat(waiting).allMatch(batch -> names(batch.join()).equals(List.of("app/a")));
    assertThat(follower.engine.scans).isOne();
  }

  @Test
  void a_write_does_not_wake_the_feeds_that_it_does_not_match() {
    List<CompletableFuture<Batch>> waiting = idleFeeds(500, i -> "app/" + i + "/");

    put("app/7/a");
    settle();

    assertThat(waiting).filteredOn(CompletableFuture::isDone).containsExactly(waiting.get(7));
    assertThat(follower.engine.gets).isLessThan(100);
  }

  @Test
  void idle_feeds_share_one_barrier_a_second_and_take_turns_at_heartbeats() {
    List<CompletableFuture<Batch>> waiting = idleFeeds(2500, i -> "app/");
    follower.barriers = 0;

    sleep(Duration.ofSeconds(1));
    assertThat(waiting).filteredOn(CompletableFuture::isDone).hasSize(2000);
    sleep(Duration.ofSeconds(1));

    assertThat(waiting).allMatch(CompletableFuture::isDone);
    assertThat(follower.barriers).isEqualTo(2);
    assertThat(follower.engine.scans).isZero();
  }

  @Test
  void feeds_that_are_catching_up_do_not_delay_other_requests_or_current_feeds() {
    List<ChangeFeed> behind = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      behind.add(watch("old/", Optional.empty()));
      put("old/" + i);
    }
    CompletableFuture<Batch> current = idleFeeds(1, i -> "app/").get(0);

    List<CompletableFuture<Batch>> catchingUp = behind.stream().map(ChangeFeed::next).toList();
    follower.succeed(reads.list(prefix("app/"), "", "", 1));
    put("app/a");

    assertThat(names(follower.await(current))).containsExactly("app/a");
    assertThat(catchingUp).filteredOn(CompletableFuture::isDone).hasSizeLessThan(10);
  }

  @Test
  void a_disconnect_cancels_an_idle_feed() {
    Lease lease = member.lease(InMemoryMember.OPERATOR);
    CompletableFuture<Batch> idle = watch(lease).next();
    settle();

    lease.abandon();

    assertThat(idle).isCompletedExceptionally();
    follower.barriers = 0;
    sleep(Duration.ofSeconds(5));
    assertThat(follower.barriers).as("the ticker stops without idle feeds").isEqualTo(1);
  }

  @Test
  void a_disconnected_feed_gives_up_its_turn() {
    Lease lease = member.lease(InMemoryMember.OPERATOR);
    ChangeFeed leaving = watch(lease);
    ChangeFeed staying = watch("app/", Optional.empty());
    put("app/a");
    CompletableFuture<Batch> first = feed.next();
    CompletableFuture<Batch> second = leaving.next();
    CompletableFuture<Batch> third = staying.next();

    lease.abandon();

    assertThat(second).isCompletedExceptionally();
    assertThat(names(follower.await(first))).containsExactly("app/a");
    assertThat(names(follower.await(third))).containsExactly("app/a");
  }

  /** Feeds start at any revision and read at their own pace, between writes and heartbeats. */
  @Test
  void every_feed_delivers_exactly_the_changes_under_its_prefix() {
    Random random = new Random(1);
    List<String> prefixes = List.of("", "a", "a/", "a/a", "a/b", "ab", "b", "b/a/");
    List<FeedEvent> history = new ArrayList<>();
    List<Reader> readers = new ArrayList<>();
    for (int step = 0; step < 400; step++) {
      String prefix = prefixes.get(random.nextInt(prefixes.size()));
      switch (random.nextInt(8)) {
        case 0 -> {
          long after = random.nextLong(follower.member.replica.state().revision() + 1);
          readers.add(new Reader(prefix, after));
        }
        case 1 -> sleep(Duration.ofMillis(random.nextInt(1500)));
        case 2, 3 -> {
          List<String> names = longNames(prefix + step + "/", 1 + random.nextInt(12));
          long revision = put(names);
          for (String name : names) {
            history.add(new FeedEvent(revision, new ChangedValue(new ValueName(name), 1, false)));
          }
        }
        default -> readers.stream().filter(each -> random.nextBoolean()).forEach(Reader::poll);
      }
      if (random.nextBoolean()) {
        settle();
      }
    }

    for (Reader reader : readers) {
      reader.assertReceives(history);
    }
  }

  private final class Reader {
    private final String prefix;
    private final long after;
    private final ChangeFeed source;
    private final List<FeedEvent> received = new ArrayList<>();
    private CompletableFuture<Batch> pending;
    private long confirmed;

    Reader(String prefix, long after) {
      this.prefix = prefix;
      this.after = after;
      source = watch(prefix, Optional.of(after));
      pending = source.next();
    }

    void poll() {
      if (pending.isDone()) {
        Batch batch = pending.join();
        assertThat(batch.events()).allMatch(event -> event.revision() > confirmed);
        received.addAll(batch.events());
        confirmed = batch.revision();
        pending = source.next();
      }
    }

    void assertReceives(List<FeedEvent> history) {
      while (confirmed < history.get(history.size() - 1).revision()) {
        follower.await(pending);
        poll();
      }
      assertThat(received)
          .isEqualTo(
              history.stream()
                  .filter(event -> event.revision() > after)
                  .filter(event -> event.value().name().value().startsWith(prefix))
                  .toList());
    }
  }

  private ChangeFeed watch(String prefix, Optional<Long> after) {
    Caller bob = InMemoryMember.certificate("bob");
    Request request =
        new Request(bob, "TEST /", Optional.empty(), 0, Runnable::run, member.lease(bob));
    return InMemoryMember.resultOf(
        follower.await(
            member.pipeline.run(
                request,
                mounts ->
                    reads.watch(
                        new ValuePrefix(mounts.covering("secret").orElseThrow(), prefix), after))));
  }

  private ChangeFeed watch(Lease lease) {
    Request request =
        new Request(InMemoryMember.OPERATOR, "TEST /", Optional.empty(), 0, Runnable::run, lease);
    return InMemoryMember.resultOf(
        follower.await(member.serve(request, () -> reads.watch(prefix("app/"), Optional.empty()))));
  }

  private List<CompletableFuture<Batch>> idleFeeds(int count, IntFunction<String> prefix) {
    List<CompletableFuture<Batch>> waiting =
        IntStream.range(0, count)
            .mapToObj(i -> watch(prefix.apply(i), Optional.empty()).next())
            .toList();
    settle();
    follower.engine.resetCounts();
    return waiting;
  }

  /** Runs every task that is due. */
  private void settle() {
    sleep(Duration.ofMillis(1));
  }

  private void sleep(Duration duration) {
    follower.await(follower.time.after(duration));
  }

  private Batch nextBatch() {
    return follower.await(feed.next());
  }

  private static List<String> names(Batch batch) {
    return batch.events().stream().map(event -> event.value().name().value()).toList();
  }

  private static List<String> longNames(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Strings.padEnd(prefix + i, ValueName.MAX_LENGTH, 'x'))
        .toList();
  }

  private void put(String name) {
    put(List.of(name));
  }

  /** Writes the values in one transaction, and returns its revision. */
  @CanIgnoreReturnValue
  private long put(List<String> names) {
    List<Edit> edits =
        names.stream()
            .<Edit>map(name -> new Edit.Store(path(name), Condition.NONE, "", Bytes.EMPTY))
            .toList();
    long revision = follower.succeed(writes.transact(edits)).revision();
    follower.catchUp();
    return revision;
  }
}
