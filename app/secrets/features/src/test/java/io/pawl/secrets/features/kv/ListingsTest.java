// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.features.kv.ValueFixtures.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither the size of a result nor the work to produce it grows with what is stored. */
final class ListingsTest {
  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueReads reads = follower.member.server.require(ValueReads.class);
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);
  private final InMemoryMember member = follower.member;

  @Test
  void pages_of_long_names_are_bounded_in_bytes_and_omit_nothing() {
    List<String> names = putLongNames(600);

    List<String> listed = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      ValueReads.Listing page = follower.succeed(reads.list(prefix("dir/"), "", after.get(), 1000));
      assertThat(page.entries().size() * ValueName.MAX_LENGTH).isLessThan(StatePage.MAX_BYTES);
      page.entries().forEach(entry -> listed.add(entry.name().value()));
      after = page.next();
    }

    assertThat(listed).isEqualTo(names);
  }

  @Test
  void a_search_reads_a_bounded_number_of_names_per_page_and_omits_no_match() {
    List<String> names = putLongNames(600);
    follower.engine.resetCounts();

    ValueReads.Listing first = follower.succeed(reads.list(prefix("dir/"), "599", "", 100));

    assertThat(follower.engine.rowsScanned).isLessThan(400);
    assertThat(first.entries()).isEmpty();
    String after = first.next().orElseThrow();
    assertThat(follower.succeed(reads.list(prefix("dir/"), "599", after, 100)).entries())
        .extracting(entry -> entry.name().value())
        .containsExactly(names.get(599));
  }

  /** Otherwise, the time that a listing takes would confirm a guess at how a name starts. */
  @Test
  void a_prefix_that_may_not_be_completed_does_not_scan_the_names_that_complete_it() {
    var unused = putLongNames(100);
    List<Rule> rules = List.of(Rule.of("secret/data/*", Capability.READ));
    follower.commitElsewhere(AccessFixtures.ownPolicy("bob", rules));
    follower.catchUp();
    follower.engine.resetCounts();

    ValueReads.Listing listing =
        InMemoryMember.resultOf(
            follower.run(InMemoryMember.certificate("bob"), reads.list(prefix("di"), "", "", 100)));

    assertThat(listing.entries()).isEmpty();
    assertThat(follower.engine.rowsScanned).isLessThan(10);
  }

  /** Otherwise, timing a binary search over cursors would spell out the hidden names. */
  @ParameterizedTest
  @ValueSource(strings = {"", "di", "dir"})
  void every_cursor_in_a_directory_that_may_not_be_listed_costs_the_same(String text) {
    var unused = putLongNames(100);
    List<Rule> rules =
        List.of(
            Rule.of("secret/data/*", Capability.READ),
            Rule.of("secret/metadata/", Capability.LIST));
    follower.commitElsewhere(AccessFixtures.ownPolicy("bob", rules));
    follower.catchUp();

    assertThat(rowsScannedForBob(text, "dir/0"))
        .isEqualTo(rowsScannedForBob(text, "dir/005"))
        .isEqualTo(rowsScannedForBob(text, "dir/1" + "/x".repeat(1000)));
  }

  private long rowsScannedForBob(String text, String after) {
    follower.engine.resetCounts();
    ValueReads.Listing listing =
        InMemoryMember.resultOf(
            follower.run(
                InMemoryMember.certificate("bob"), reads.list(prefix(text), "", after, 100)));
    assertThat(listing.entries()).isEmpty();
    return follower.engine.rowsScanned;
  }

  @Test
  void a_directory_that_is_too_large_is_refused_without_reading_all_of_it() {
    List<String> names = putLongNames(600);

    assertThatThrownBy(() -> follower.succeed(reads.children(KvMounts.DEFAULT, "dir")))
        .hasMessageContaining("DIRECTORY_TOO_LARGE");
    assertThat(follower.engine.scans).isLessThan(names.size());
    assertThat(follower.succeed(reads.children(KvMounts.DEFAULT, ""))).containsExactly("dir/");
  }

  @Test
  void listing_the_keys_does_not_read_their_writers() {
    var unused = putLongNames(1);
    follower.engine.resetCounts();

    assertThat(follower.succeed(member.keys.list()).keys())
        .anyMatch(key -> key.writers().writers() == 1);
    assertThat(follower.engine.scans).isZero();
  }

  @Test
  void issuing_and_revoking_a_token_does_not_read_all_the_others() {
    addTokens(1000);

    Token token = follower.succeed(member.tokens.create("app0", false, Set.of(), 0)).token();
    follower.succeed(member.tokens.revoke(new TokenRef.ByAccessor(token.accessor())));

    assertThat(follower.engine.rowsScanned).isLessThan(250);
  }

  private void addTokens(int count) {
    for (int i = 0; i < count; i++) {
      follower.commitElsewhere(
          AccessFixtures.create(AccessFixtures.token("secret" + i, "app" + i, false)));
    }
  }

  private List<String> putLongNames(int count) {
    List<String> names =
        IntStream.range(0, count).mapToObj(i -> "dir/%04d".formatted(i) + "x".repeat(504)).toList();
    follower.succeed(
        writes.transact(
            names.stream()
                .<Edit>map(name -> new Edit.Store(path(name), Condition.NONE, "", Bytes.EMPTY))
                .toList()));
    return names;
  }
}
