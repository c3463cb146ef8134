// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static io.pawl.secrets.features.kv.ValueFixtures.write;
import static io.pawl.secrets.features.state.LoginFixtures.configure;
import static io.pawl.secrets.features.state.LoginFixtures.createSecretId;
import static io.pawl.secrets.features.state.LoginFixtures.deleteRole;
import static io.pawl.secrets.features.state.LoginFixtures.putRole;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RecordedSchema;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.markdown.Page;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.ValueFixtures;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.state.SignOnFixtures;
import io.pawl.secrets.features.state.TransitFixtures;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.token.Token;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the documented tables and opcodes against the secret store's state machine. */
class FormatsPageTest {
  private static final List<Page> PAGES =
      Stream.of("docs/reference/formats.md", "docs/secrets/reference/formats.md")
          .map(page -> Page.read(Path.of(page)))
          .toList();

  @Test
  void the_documented_tables_are_exactly_the_stored_ones() {
    TestState state = TestState.bootstrapped(Features.CATALOG);
    state.execute(new Register(KeyFixtures.registration(KeyFixtures.STORAGE, 1)));
    state.execute(write(ValueFixtures.put("a".repeat(512)), ValueFixtures.put("b".repeat(512))));
    state.execute(KeyFixtures.rotation(Purpose.RAFT, new DekId(9)));
    state.execute(new KeyChange.Retire(KeyFixtures.RAFT));
    state.execute(new KeyChange.ScheduleRotation(0));
    state.execute(new Upgrade(new ClusterVersion(2), List.of()));
    state.execute(new PolicyChange.Put(Policy.DEFAULT));
    state.execute(new MountChange.Add(new Mount("a/", 0, KvMounts.V2, Mount.Settings.UNSET)));
    state.execute(new MountChange.Remove(KvMounts.DEFAULT.path()));
    Token parent = TestState.token(0, 10, Optional.empty());
    state.execute(TestState.create(parent));
    state.execute(TestState.create(TestState.token(1, 10, Optional.of(parent))));
    List.of(
            putRole("web"),
            createSecretId("a", 1),
            deleteRole(),
            putRole("web"),
            createSecretId("a", 1),
            configure(),
            TransitFixtures.createKey(100))
        .forEach(state::execute);
    SignOnFixtures.commands(
            state.view().revision() + 1, UnencryptedEnvelope.of(KeyFixtures.STORAGE, Bytes.EMPTY))
        .forEach(command -> state.execute(command).orThrow());
    Stream.of(
            "!results-from",
            "!sealed-total|",
            "!transit-restored",
            "!group-root|",
            "!group-operators|",
            "!login-delegated|",
            "!login-written|")
        .forEach(key -> state.putCounter(key, 1));
    // Triggers a cleanup, which writes its cursor.
    state.skipTo(1_000_999);
    state.apply(
        List.of(
            new Proposal(
                new RequestId(999, 0, 0),
                new Register(KeyFixtures.registration(KeyFixtures.STORAGE, 2)))));

    Stream.of("!person|", "!people-bytes|", "!people-adopted")
        .forEach(key -> state.putCounter(key, 1));
    // These rows never exist all at once, and a restore holds other commands back.
    Stream.of("state", "batch|", "batches", "envelopes", "taken", "cursor", "kept")
        .forEach(table -> state.putCounter("!restore-" + table, 1));
    state.putCounter("!restored", 1);
    String layouts =
        PAGES.stream()
            .flatMap(page -> page.linkedListings().stream())
            .collect(Collectors.joining("\n"));
    assertThat(new TreeSet<>(findAll("(?m)^\"(![a-z|-]+)\"", layouts)))
        .isEqualTo(
            state.rows().keySet().stream()
                .map(key -> new String(key.toArray(), StandardCharsets.ISO_8859_1))
                .map(key -> findAll("^(![a-z-]+\\|?)", key).get(0))
                // The key ring and the writers are documented with their codecs.
                .filter(table -> !table.equals("!encryption|"))
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void the_documented_opcodes_of_each_slice_are_those_that_it_decodes() {
    String page = PAGES.stream().map(Page::text).collect(Collectors.joining());
    assertOpcodes(page, Features.CATALOG.slices());
    assertOpcodes(page, CommitSlice.CATALOG.slices());
  }

  private static void assertOpcodes(String page, Slices slices) {

    for (Slice slice : slices.implementing(Slice.class)) {
      String name = slice.getClass().getSimpleName();
      assertThat(findAll("(?m)^\\|([^|]*)\\| `" + name + "`", page))
          .as(name)
          .flatMap(cell -> findAll("`(\\w+)`", cell))
          .containsExactlyInAnyOrderElementsOf(
              RecordedSchema.of(slice, slices).opcodes().stream().map("%02x"::formatted).toList());
    }
  }

  private static List<String> findAll(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map((MatchResult found) -> found.group(1))
        .toList();
  }
}
