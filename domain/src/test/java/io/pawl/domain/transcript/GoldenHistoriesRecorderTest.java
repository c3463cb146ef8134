// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transcript;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.domain.fault.CoreError.EPOCH_ROLLBACK;
import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;
import static io.pawl.domain.fault.CoreError.KEY_ACTIVE;
import static io.pawl.domain.fault.CoreError.KEY_CONFLICT;
import static io.pawl.domain.fault.CoreError.KEY_REPLACED;
import static io.pawl.domain.fault.CoreError.KEY_RING_CHANGED;
import static io.pawl.domain.fault.CoreError.KEY_UNKNOWN;
import static io.pawl.domain.fault.CoreError.NOT_BOOTSTRAPPED;
import static io.pawl.domain.fault.CoreError.REQUEST_FORGOTTEN;
import static io.pawl.domain.fault.CoreError.SLOT_TAKEN;
import static io.pawl.domain.fault.CoreError.TRANSACTION_CONFLICT;
import static io.pawl.domain.fault.CoreError.WRITER_CLONED;
import static io.pawl.domain.fault.CoreError.WRITE_LIMIT_EXCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Range;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.commit.Read;
import io.pawl.domain.commit.Write;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.rotation.KekChange.Release;
import io.pawl.domain.rotation.KekChange.Replace;
import io.pawl.domain.rotation.KeyChange.AutoRotate;
import io.pawl.domain.rotation.KeyChange.Bootstrap;
import io.pawl.domain.rotation.KeyChange.Retire;
import io.pawl.domain.rotation.KeyChange.Rotate;
import io.pawl.domain.rotation.KeyChange.ScheduleRotation;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Records each [golden history][GoldenHistory] that has no file yet. It never overwrites one. Each
/// step states the outcome that it is meant to record, so that a history cannot miss the rule that
/// it was written for.
///
/// The files are numbered because the fuzzers' corpus refers to their steps by position. Give a new
/// history the next number.
@Tag("golden")
class GoldenHistoriesRecorderTest {
  private static final KekId FIRST_KEK = KeyFixtures.KEK;
  private static final KekId SECOND_KEK = new KekId(0xb);
  private static final KekId THIRD_KEK = new KekId(0xc);
  private static final DekId NEW_KEY = new DekId(9);
  private static final DekId NEWER_KEY = new DekId(10);
  private static final int APPLY_WEIGHT = 1000;

  private final GoldenHistory history = new GoldenHistory();
  private final List<String> lines = new ArrayList<>();
  private long requests;
  private int rewraps;

  @Test
  void registry() throws IOException {
    explain("A writer needs a key.");
    refuse(KEY_UNKNOWN, new Register(registration(RAFT, 1)));
    accept(KeyFixtures.bootstrap(STORAGE, RAFT));

    explain("Inserted, advanced and replayed.");
    accept(new Register(registration(RAFT, 1)));
    accept(new Register(registration(RAFT, 3)));
    accept(new Register(registration(RAFT, 3)));

    explain("An earlier epoch, a clone, and another node with the same slot.");
    refuse(EPOCH_ROLLBACK, new Register(registration(RAFT, 2)));
    refuse(WRITER_CLONED, register(0xabcd, 3));
    refuse(SLOT_TAKEN, register(0x1abcd, 4));

    explain("Other slots and other keys are independent, and a storage key has no writers.");
    accept(
        register(0x1234, 0),
        KeyFixtures.rotation(Purpose.RAFT, NEW_KEY),
        new Register(registration(NEW_KEY, 2)));
    refuse(KEY_UNKNOWN, new Register(registration(STORAGE, 1)));
    save("01-registry");
  }

  @Test
  void key_ring() throws IOException {
    explain("Nothing can change before the bootstrap.");
    refuse(NOT_BOOTSTRAPPED, KeyFixtures.rotation(Purpose.STORAGE, NEW_KEY));
    refuse(NOT_BOOTSTRAPPED, replace(key(STORAGE), key(RAFT)));

    explain("A bootstrap needs two distinct keys, and registers writers only under its raft key.");
    refuse(KEY_CONFLICT, bootstrapWith(wrapped(RAFT, Bytes.EMPTY)));
    refuse(KEY_CONFLICT, bootstrapWith(key(STORAGE)));
    refuse(KEY_CONFLICT, bootstrapWith(wrapped(RAFT, key(STORAGE).wrapped().bytes())));
    refuse(KEY_UNKNOWN, bootstrapWith(key(RAFT), registration(STORAGE, 0)));
    accept(bootstrapWith(key(RAFT), registration(RAFT, 0)));
    refuse(KEY_CONFLICT, KeyFixtures.bootstrap(NEW_KEY, NEWER_KEY));

    explain("Of two automatic rotations of the same key, only the first takes effect.");
    accept(KeyFixtures.rotation(Purpose.STORAGE, NEW_KEY));
    refuse(KEY_CONFLICT, KeyFixtures.rotation(Purpose.RAFT, NEW_KEY));
    accept(new ScheduleRotation(ScheduleRotation.MIN_PERIOD_MILLIS));
    accept(new AutoRotate(RAFT, KeyFixtures.rotation(Purpose.RAFT, NEWER_KEY)));
    refuse(KEY_REPLACED, new AutoRotate(RAFT, KeyFixtures.rotation(Purpose.RAFT, new DekId(11))));
    accept(new ScheduleRotation(0));

    explain("Only an old key can be retired. That is idempotent, and its ID stays taken.");
    refuse(KEY_ACTIVE, new Retire(NEW_KEY));
    refuse(KEY_ACTIVE, new Retire(NEWER_KEY));
    refuse(KEY_UNKNOWN, new Retire(new DekId(11)));
    accept(new Retire(STORAGE), new Retire(RAFT), new Retire(RAFT));
    refuse(KEY_CONFLICT, KeyFixtures.rotation(Purpose.RAFT, RAFT));
    refuse(KEY_UNKNOWN, new Register(registration(RAFT, 1)));

    explain("A rewrap must have new bytes for exactly the keys of the ring.");
    Bytes same = Bytes.utf8("same");
    refuse(KEY_RING_CHANGED, replace(key(STORAGE), key(NEW_KEY)));
    refuse(KEY_CONFLICT, replace(key(NEW_KEY), wrapped(NEWER_KEY, Bytes.EMPTY)));
    refuse(KEY_CONFLICT, replace(wrapped(NEW_KEY, same), wrapped(NEWER_KEY, same)));
    accept(new Replace(FIRST_KEK, SECOND_KEK, rewrap()));

    explain("A cluster version never falls.");
    accept(new Upgrade(new ClusterVersion(8), List.of("n1-1", "n2-1")));
    accept(new Upgrade(ClusterVersion.V7, List.of()));
    save("02-key-ring");
  }

  @Test
  void kek() throws IOException {
    explain("Every new key must name the ring's KEK.");
    accept(KeyFixtures.bootstrap(STORAGE, RAFT));
    refuse(KEY_REPLACED, rotation(NEW_KEY, SECOND_KEK));
    accept(rotation(NEW_KEY, FIRST_KEK));

    explain("A KEK that has been replaced can be released, but can never return.");
    accept(new Replace(FIRST_KEK, SECOND_KEK, rewrap()));
    refuse(KEY_REPLACED, rotation(NEWER_KEY, FIRST_KEK));
    refuse(KEY_REPLACED, new Replace(SECOND_KEK, FIRST_KEK, rewrap()));
    refuse(KEY_REPLACED, new Release(FIRST_KEK));
    accept(new Release(SECOND_KEK));
    accept(new AutoRotate(NEW_KEY, rotation(NEWER_KEY, SECOND_KEK)));
    accept(new Replace(SECOND_KEK, THIRD_KEK, rewrap()));

    explain("A restore releases every former KEK.");
    restore(bootstrap(new DekId(20), new DekId(21), THIRD_KEK));
    accept(rotation(new DekId(22), THIRD_KEK));
    save("03-kek");
  }

  @Test
  void commits() throws IOException {
    accept(bootstrap(STORAGE, RAFT, FIRST_KEK));

    explain("A commit sees the writes of earlier commits in its own entry.");
    Read absent = row("b");
    Read empty = range("a", "z");
    refuse(TRANSACTION_CONFLICT, put("b", absent, empty), put("phantom", empty));
    refuse(TRANSACTION_CONFLICT, put("b", absent));

    explain("Writes next to a row or a range do not conflict with a read of it.");
    accept(put("d"));
    Read lookup = row("b");
    Read scan = range("b", "e");
    accept(put("a"), put("e"));
    accept(put("result", lookup, scan));

    explain("Replacing, removing or inserting a row that was read does.");
    refuse(TRANSACTION_CONFLICT, put("b"), put("result", row("b")));
    refuse(TRANSACTION_CONFLICT, remove("a"), put("result", row("a")));
    refuse(TRANSACTION_CONFLICT, put("b"), put("result", range("b", "e")));
    refuse(TRANSACTION_CONFLICT, put("c"), put("result", range("b", "e")));
    refuse(TRANSACTION_CONFLICT, remove("d"), put("result", range("b", "e")));

    explain("So does removing a row, and creating it again with the same value.");
    Read removed = row("b");
    accept(remove("b"), put("b"));
    refuse(TRANSACTION_CONFLICT, put("result", removed));

    explain("A conflict is final: a retry gets the stored result, even if its reads hold again.");
    Proposal insert = proposal(put("f", row("f")));
    accept(put("f"));
    refuse(TRANSACTION_CONFLICT, insert);
    accept(remove("f"));
    refuse(TRANSACTION_CONFLICT, insert);

    explain("A key that is one byte too long refuses the whole commit.");
    String longest = "k".repeat(WriteLimits.MAX_KEY_BYTES - keyOf("").length());
    refuse(WRITE_LIMIT_EXCEEDED, commit(List.of(), write("g"), write(longest + "k")));
    accept(put(longest));
    save("04-commits");
  }

  @Test
  void claims() throws IOException {
    accept(KeyFixtures.bootstrap(STORAGE, RAFT));

    explain("A claim changes no outcome, so a commit without one can overtake it.");
    Commit overtaken = commitOfClaim(1);
    accept(claim(1));
    accept(put("a"));
    refuse(TRANSACTION_CONFLICT, overtaken);
    accept(commitOfClaim(1));

    explain("Claims that conflict are all accepted, and a commit needs no claim to name one.");
    accept(claim(2), claim(3), claim(4), Commit.releasing(2), commitOfClaim(5));
    save("05-claims");
  }

  @Test
  void rows_and_keys() throws IOException {
    accept(bootstrap(STORAGE, RAFT, FIRST_KEK));
    accept(put("a"), put("b"));

    explain("Rotating and retiring keys changes no row, so a commit may follow within the entry.");
    accept(
        rotation(NEW_KEY, FIRST_KEK),
        KeyFixtures.rotation(Purpose.RAFT, NEWER_KEY),
        put("result", row("a"), range("a", "c")));
    accept(new Retire(STORAGE), new Retire(RAFT), put("result", row("a")));

    explain("After a restore, the rows keep their versions, and every inherited key is retired.");
    Read version = row("a");
    restore(bootstrap(new DekId(20), new DekId(21), FIRST_KEK));
    refuse(KEY_UNKNOWN, new Register(registration(NEWER_KEY, 2)));
    refuse(KEY_CONFLICT, rotation(NEW_KEY, FIRST_KEK));
    accept(put("result", version));
    save("06-rows-and-keys");
  }

  @Test
  void results() throws IOException {
    accept(bootstrap(STORAGE, RAFT, FIRST_KEK));

    explain("A retry gets the first result, and a request cannot have seen a future revision.");
    Proposal first = proposal(new Noop());
    accept(first, first);
    accept(first);
    refuse(INPUT_MALFORMED, new Proposal(new RequestId(99, 0, 0), new Noop()));

    explain(
        "An expiry first refuses old requests, and then removes 250 of their results at a time.");
    run("noops 300");
    long revision = history.state().revision();
    accept(new ExpireResults(revision, 0));
    refuse(REQUEST_FORGOTTEN, first);
    accept(new ExpireResults(revision, revision));
    accept(new ExpireResults(revision, revision));
    refuse(REQUEST_FORGOTTEN, first);

    explain("An expiry stops at the current revision, and its limit never falls.");
    accept(new ExpireResults(Long.MAX_VALUE, 0));
    accept(new ExpireResults(0, 0));

    explain("Every thousandth revision removes the results that have expired.");
    run("skip 998");
    accept(new Noop());
    accept(new Noop());

    explain("Without an expiry, a result is retained for a million revisions.");
    run("skip 1000999");
    refuse(REQUEST_FORGOTTEN, new Proposal(new RequestId(998, 0, 0), new Noop()));
    accept(new Proposal(new RequestId(999, 0, 0), new Noop()));
    save("07-results");
  }

  @Test
  void former_keks() throws IOException {
    explain("Former KEKs accumulate until a release, which releases all of them.");
    accept(bootstrap(STORAGE, RAFT, FIRST_KEK));
    accept(new Replace(FIRST_KEK, SECOND_KEK, rewrap()));
    accept(new Replace(SECOND_KEK, THIRD_KEK, rewrap()));
    accept(new Release(THIRD_KEK));

    explain("If the members know the old KEK under another ID, both IDs become former ones.");
    accept(new Replace(new KekId(0xd), new KekId(0xe), rewrap()));
    save("08-former-keks");
  }

  // Recording.

  private void explain(String comment) {
    lines.add("");
    lines.add("# " + comment);
  }

  private void run(String command) {
    lines.add("> " + command);
    lines.addAll(history.run(command));
  }

  private void restore(Bootstrap keys) {
    run("restore " + keys.encode().toHex());
  }

  private List<Result> apply(Proposal... entry) {
    run("apply " + Proposal.encode(List.of(entry)).toHex());
    return history.lastResults();
  }

  private void accept(Command... entry) {
    accept(proposals(entry));
  }

  private void accept(Proposal... entry) {
    apply(entry).forEach(Result::orThrow);
  }

  private void refuse(Sentinel error, Command... entry) {
    refuse(error, proposals(entry));
  }

  /// Applies an entry of which only the last proposal must be refused.
  private void refuse(Sentinel error, Proposal... entry) {
    List<Result> results = apply(entry);
    results.subList(0, entry.length - 1).forEach(Result::orThrow);
    assertThat(results)
        .last()
        .isInstanceOfSatisfying(
            Result.Refused.class, refused -> assertThat(refused.sentinel()).isEqualTo(error));
  }

  private Proposal[] proposals(Command... commands) {
    return Stream.of(commands).map(this::proposal).toArray(Proposal[]::new);
  }

  private Proposal proposal(Command command) {
    return new Proposal(new RequestId(history.state().revision(), 0, ++requests), command);
  }

  private void save(String name) throws IOException {
    Path file = GoldenHistory.DIRECTORY.resolve(name + ".txt");
    assumeTrue(Files.notExists(file), () -> file + " has already been recorded.");
    lines.add(0, "# Recorded by GoldenHistoriesRecorderTest. Never edit it, or record it again.");
    Files.createDirectories(GoldenHistory.DIRECTORY);
    Files.writeString(file, String.join("\n", lines) + "\n", StandardOpenOption.CREATE_NEW);
  }

  // The commands of the registry and the key ring.

  private static Register register(long node, int epoch) {
    return new Register(
        new Registration(RAFT, new NodeId(node), new LocalEpoch(epoch), new Incarnation(2, 2)));
  }

  private static Bootstrap bootstrap(DekId storage, DekId raft, KekId kek) {
    return new Bootstrap(TIME, key(storage), key(raft), List.of(), ClusterVersion.V7, kek);
  }

  private static Bootstrap bootstrapWith(WrappedKey raft, Registration... cohort) {
    return new Bootstrap(TIME, key(STORAGE), raft, List.of(cohort), ClusterVersion.V7, FIRST_KEK);
  }

  private static Rotate rotation(DekId id, KekId kek) {
    return new Rotate(TIME, Purpose.STORAGE, key(id), Optional.empty(), kek);
  }

  private static Replace replace(WrappedKey... keys) {
    return new Replace(FIRST_KEK, SECOND_KEK, List.of(keys));
  }

  /// Returns new wrapped bytes for every key of the ring.
  private List<WrappedKey> rewrap() {
    rewraps++;
    return KeyRing.storedIn(history.state()).orElseThrow().keys().stream()
        .map(key -> wrapped(key.id(), Bytes.utf8(rewraps + "/" + key.id().value())))
        .toList();
  }

  private static WrappedKey wrapped(DekId id, Bytes content) {
    return new WrappedKey(id, new WrappedDek(content));
  }

  // The commands of transactions.

  private static Commit put(String name, Read... reads) {
    return commit(List.of(reads), write(name));
  }

  private static Commit remove(String name) {
    return commit(List.of(), Write.remove(keyOf(name)));
  }

  private static Commit commit(List<Read> reads, Write... writes) {
    return new Commit(reads, List.of(writes), APPLY_WEIGHT);
  }

  private static Claim claim(long id) {
    Range<Bytes> written = Footprint.rangeOf(keyOf("a"));
    Range<Bytes> scanned = Range.closedOpen(keyOf("c"), keyOf("e"));
    return new Claim(
        id,
        /* node= */ id % 2,
        /* turnMillis= */ 1000,
        Footprint.of(Stream.of(written, scanned)),
        Footprint.of(Stream.of(written)));
  }

  private Commit commitOfClaim(long id) {
    List<Read> reads = List.of(row("a"), range("c", "e"));
    return new Commit(reads, List.of(write("a")), APPLY_WEIGHT, Optional.of(id));
  }

  private Read row(String name) {
    return Read.Row.of(keyOf(name), history.state().get(keyOf(name)));
  }

  private Read range(String from, String to) {
    SortedMap<Bytes, Read.Range.Stamp> rows = new TreeMap<>();
    history
        .state()
        .scanRange(
            keyOf(from),
            keyOf(to),
            (key, row) -> {
              rows.put(key, Read.Range.Stamp.of(row));
              return true;
            });
    return Read.Range.of(keyOf(from), keyOf(to), rows);
  }

  /// Every row has the same value, so only its revision can tell two writes apart.
  private static Write write(String name) {
    return Write.put(keyOf(name), Bytes.utf8("value"));
  }

  private static Bytes keyOf(String name) {
    return ApplicationRows.prefixOf("t").concat(Bytes.utf8(name));
  }
}
