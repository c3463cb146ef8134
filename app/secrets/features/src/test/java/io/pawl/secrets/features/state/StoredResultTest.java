// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.domain.arbitrary.KeyFixtures.rotation;
import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.LoginFixtures.createSecretId;
import static io.pawl.secrets.features.state.LoginFixtures.putRole;
import static io.pawl.secrets.features.state.LoginFixtures.redeem;
import static io.pawl.secrets.features.state.RowCodecs.codes;
import static io.pawl.secrets.features.state.SignOnFixtures.flow;
import static io.pawl.secrets.features.state.SignOnFixtures.group;
import static io.pawl.secrets.features.state.TransitFixtures.createKey;
import static io.pawl.secrets.features.state.TransitFixtures.deleteKey;
import static io.pawl.secrets.features.state.TransitFixtures.setMinimums;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Read;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KekChange.Rewrap;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyChange.Bootstrap;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Permitted;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreSlice;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the stored bytes of every refusal. They are part of the state digest, so members that
 * disagree on them halt. Add samples, but never edit one.
 */
class StoredResultTest {
  private static final DekId NEXT = new DekId(9);
  private static final Mount MOUNT = new Mount("a/", 0, KvMounts.V2, Mount.Settings.UNSET);
  private static final Token TOKEN = TestState.token(0, 0, Optional.empty());

  private static final Command BEGIN = new RestoreChange.Begin();
  private static final Command COMMIT = new RestoreChange.Step(2, RestoreChange.Action.COMMIT);

  /** Commands of which the last is refused, and the expected encoding of that refusal. */
  private record Sample(TestState state, List<Command> commands, Bytes bytes) {}

  private static Sample sample(RefusalCode code) {
    return switch (code.toString()) {
      case "VALUE_UNKNOWN" -> bootstrapped("0001 0001 61", undo());
      case "ETAG_MISMATCH" ->
          bootstrapped("0002 0001 61 0000000000000002 0000000000000001", put(0), put(1));
      case "VALUE_EXISTS" -> bootstrapped("0003 0001 61 0000000000000002", put(0), put(0));
      case "VALUE_MISSING" -> bootstrapped("0004 0001 61 0000000000000005", put(5));
      case "NO_EARLIER_VERSION" -> bootstrapped("0005 0001 61 0000000000000001", put(0), undo());
      case "KEY_REPLACED" ->
          bootstrapped(
              "0006 0000000000000007 0000000000000009", rotation(Purpose.STORAGE, NEXT), put(0));
      case "NO_ACTIVE_KEY" -> empty("0007 0000000000000007", put(0));
      case "CREATE_DENIED" ->
          bootstrapped("0008 0001 61", configure(new Permitted(false, true), false, "k"));
      case "UPDATE_DENIED" ->
          bootstrapped("0009 0001 61", put(0), configure(new Permitted(true, false), false, "k"));
      case "CONDITION_REQUIRED" ->
          bootstrapped("000a 0001 61", configure(Permitted.BOTH, false, "k"), put(-1));
      case "METADATA_TOO_LARGE" ->
          bootstrapped(
              "000b 0001 61 0000000000000040 0000000000002000", put(0), patch("k"), patch("l"));
      case "MOUNT_PATH_IN_USE" ->
          empty("0050 0002 612f", new MountChange.Add(MOUNT), new MountChange.Add(MOUNT));
      case "MOUNTS_FULL" ->
          sample(withFull("!mount-count|"), "0051 00000000000003e8", new MountChange.Add(MOUNT));
      case "MOUNT_UNKNOWN" -> empty("0052 0002 612f", new MountChange.Tune(MOUNT));
      case "MOUNT_TYPE_FIXED" ->
          empty(
              "0053 0007 7365637265742f",
              new MountChange.Tune(new Mount("secret/", 0, KvMounts.V1, Mount.Settings.UNSET)));
      case "WRITER_KEY_UNKNOWN" ->
          bootstrapped(
              "0014 000000000000abcd 0000000000000009", new Register(registration(NEXT, 1)));
      case "WRITER_KEY_NOT_ADDED" ->
          empty(
              "0015 000000000000abcd 0000000000000009",
              new Bootstrap(
                  TIME,
                  key(STORAGE),
                  key(RAFT),
                  List.of(registration(NEXT, 1)),
                  ClusterVersion.INITIAL,
                  Optional.empty()));
      case "SLOT_TAKEN" ->
          bootstrapped(
              "0016 000000000001abcd 0000000000000007 0000000000000004"
                  + " 000000000000abcd 0000000000000003",
              register(0xabcd, 3, 1),
              register(0x1abcd, 4, 2));
      case "EPOCH_ROLLBACK" ->
          bootstrapped(
              "0017 000000000000abcd 0000000000000007 0000000000000002"
                  + " 000000000000abcd 0000000000000003",
              register(0xabcd, 3, 1),
              register(0xabcd, 2, 2));
      case "WRITER_CLONED" ->
          bootstrapped(
              "0018 000000000000abcd 0000000000000007 0000000000000003"
                  + " 000000000000abcd 0000000000000003",
              register(0xabcd, 3, 1),
              register(0xabcd, 3, 2));
      case "ALREADY_BOOTSTRAPPED" ->
          bootstrapped("0028 0000000000000007 0000000000000008", bootstrap(key(NEXT)));
      case "NOT_BOOTSTRAPPED" -> empty("0029", rotation(Purpose.STORAGE, NEXT));
      case "KEY_EMPTY" -> empty("002a 0000000000000009", bootstrap(withoutBytes(NEXT)));
      case "KEY_ID_IN_USE" ->
          bootstrapped("002b 0000000000000008", rotation(Purpose.STORAGE, RAFT));
      case "KEY_BYTES_IN_USE" ->
          empty("002c 0000000000000009 0000000000000007", bootstrap(withStorageBytes(NEXT)));
      case "KEY_RING_FULL" ->
          sample(withFullRing(), "002e 0000000000001000", rotation(Purpose.RAFT, new DekId(5000)));
      case "KEY_RING_CHANGED" ->
          bootstrapped(
              "002f 0000000000000002 0000000000000003",
              rotation(Purpose.STORAGE, NEXT),
              new Rewrap(TIME, List.of(key(STORAGE), key(RAFT))));
      case "REWRAP_DUPLICATE" ->
          bootstrapped("0030", new Rewrap(TIME, List.of(key(STORAGE), withStorageBytes(RAFT))));
      case "KEK_CHANGED" -> bootstrapped("0031", new KekChange.Release(new KekId(1)));
      case "KEY_NOT_IN_RING" -> bootstrapped("0082 0000000000000009", new KeyChange.Retire(NEXT));
      case "STORAGE_KEY_ACTIVE" ->
          bootstrapped("0083 0000000000000007", new KeyChange.Retire(STORAGE));
      case "RAFT_KEY_ACTIVE" -> bootstrapped("0084 0000000000000008", new KeyChange.Retire(RAFT));
      case "KEY_HAS_CIPHERTEXTS" ->
          bootstrapped(
              "0085 0000000000000007 0000000000000001",
              put(0),
              rotation(Purpose.STORAGE, NEXT),
              new KeyChange.Retire(STORAGE));
      case "READS_CHANGED" ->
          empty("008b", new Upgrade(ClusterVersion.MINIMUM, List.of()), conflictingCommit());
      case "ROW_KEY_LENGTH" ->
          empty("0088 0000000000000000 00000000000003c0", store(Bytes.EMPTY, 0));
      case "ROW_TOO_LARGE" ->
          empty("0089 0000000001036641 0000000001036640", store(Rows.u64(1), 17_000_001));
      case "CHANGES_TOO_LARGE" ->
          empty("008a 0000000000061a80 0000000007800000", storeLargeRows(8));
      case "KEY_ALREADY_ROTATED" ->
          bootstrapped(
              "0086 0000000000000008",
              new KeyChange.AutoRotate(RAFT, rotation(Purpose.STORAGE, NEXT)));
      case "TOKEN_INVALID" -> empty("003c", new TokenChange.Use(TOKEN.digest(), 0));
      case "TOKEN_EXISTS" -> empty("003d", TestState.create(TOKEN), TestState.create(TOKEN));
      case "TOKEN_NOT_RENEWABLE" ->
          empty("003e", TestState.create(TOKEN), new TokenChange.Renew(TOKEN.digest(), 0, 0));
      case "TOKEN_TOO_DEEP" -> empty("003f 0000000000000010", generations(17));
      case "TOKENS_FULL" ->
          sample(withFull("!token-bytes|app"), "0040 0000000004000000", TestState.create(TOKEN));
      case "PEOPLE_FULL" ->
          sample(
              withFull("!people-bytes|secret/"),
              "0041 0000000000800000",
              SignOnFixtures.loginOfPerson(KvMounts.DEFAULT));
      case "ROLES_FULL" ->
          sample(withFull("!login-bytes"), "0064 0000000004000000", putRole("web"));
      case "ROLE_ID_IN_USE" -> empty("0065", putRole("web"), putRole("api"));
      case "ROLE_UNKNOWN" -> empty("0066", createSecretId("a", 0));
      case "SECRET_ID_INVALID" -> empty("006e", redeem("a"));
      case "SECRET_ID_EXISTS" ->
          empty("006f", putRole("web"), createSecretId("a", 0), createSecretId("a", 0));
      case "SECRET_IDS_FULL" ->
          sample(
              withFullGroup(1000), "0070 0000000001000000", putRole("web"), createSecretId("a", 0));
      case "TRANSIT_KEY_UNKNOWN" -> empty("0078", deleteKey());
      case "TRANSIT_DELETION_FORBIDDEN" -> bootstrapped("0079", createKey(100), deleteKey());
      case "TRANSIT_VERSIONS_TRIMMED" ->
          bootstrapped(
              "007a 0000000000000001", createKey(100), setMinimums(1, 1, 1), setMinimums(0, 1, 1));
      case "TRANSIT_VERSIONS_UNORDERED" ->
          bootstrapped(
              "007b 0000000000000002 0000000000000003 0000000000000004 0000000000000001",
              createKey(100),
              setMinimums(2, 3, 4));
      case "TRANSIT_KEYS_FULL" ->
          sample(withFull(TransitFixtures.SIZE), "007c 0000000000800000", createKey(100));
      case "POLICIES_FULL" ->
          sample(
              withFull("!policy-bytes"),
              "0046 0000000004000000",
              new PolicyChange.Put(Policy.DEFAULT));
      case "NAME_IN_USE" -> empty("008c", SignOnFixtures.put(group("1", "ops"), group("2", "ops")));
      case "GROUPS_FULL" ->
          sample(
              withFull("!group-bytes"),
              "008d 0000000001000000",
              SignOnFixtures.put(group("1", "ops")));
      case "FLOW_COMPLETED" -> empty("0096", completeFlow(), completeFlow());
      case "FLOWS_FULL" -> sample(withFull("!oidc-bytes"), "0097 0000000004000000", completeFlow());
      case "RESTORE_UNDER_WAY" -> bootstrapped("00a0 0000000000000002", BEGIN, BEGIN);
      case "RESTORE_ABANDONED" -> bootstrapped("00a1 0000000000000002", COMMIT);
      case "RESTORE_STEP_UNEXPECTED" -> bootstrapped("00a2 0000000000000002", BEGIN, COMMIT);
      case "RESTORE_KEY_ROTATED" ->
          bootstrapped(
              "00a3",
              BEGIN,
              rotation(Purpose.STORAGE, NEXT),
              new RestoreChange.Stage(2, 0, Optional.empty(), List.of(), List.of()));
      default -> throw new AssertionError("Add a sample for " + code + ".");
    };
  }

  @ParameterizedTest
  @MethodSource("io.pawl.secrets.features.state.RowCodecs#codes")
  void a_refusal_is_stored_as_its_code_and_arguments(RefusalCode code) {
    Sample sample = sample(code);
    int last = sample.commands().size() - 1;
    sample.commands().subList(0, last).forEach(sample.state()::execute);

    sample.state().skipTo(999);
    State state = sample.state().view();
    Command command = sample.commands().get(last);
    StoredResult refusal =
        RestoreSlice.refusalDuringRestore(state, command)
            .map(StoredResult.class::cast)
            .orElseGet(() -> StateMachine.dryRun(state, command).result());

    assertThat(refusal.encode()).isEqualTo(sample.bytes());
    assertThat(sample.bytes().toHex())
        .startsWith("02%04x".formatted(code.format().layout().code()));
    assertThat(StoredResult.decode(sample.bytes(), codes()).orElseThrow().toResult())
        .isEqualTo(refusal.toResult())
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> assertThat(refused.sentinel()).isEqualTo(code.format().sentinel()));
  }

  @ParameterizedTest
  @MethodSource("io.pawl.secrets.features.state.RowCodecs#codes")
  void a_message_formats_its_declared_arguments_into_a_sentence(RefusalCode code) {
    List<Object> arguments =
        new ArrayList<>(nCopies(code.format().layout().names().size(), "app/db"));
    arguments.addAll(nCopies(code.format().layout().numbers().size(), 7L));

    assertThat(code.format().message(arguments.toArray())).endsWith(".").doesNotContain("%", "{");
  }

  /** A retry would only find the stored refusal again. These two are never stored. */
  @Test
  void no_stored_refusal_invites_a_retry() {
    assertThat(codes().map(code -> code.format().sentinel()))
        .filteredOn(sentinel -> sentinel.kind().retry() != Kind.Retry.NEVER)
        .containsOnly(CoreError.KEY_REPLACED, AdminError.RESTORE_IN_PROGRESS);
  }

  private static Sample bootstrapped(String refusal, Command... commands) {
    return sample(TestState.bootstrapped(CATALOG), refusal, commands);
  }

  private static Sample empty(String refusal, Command... commands) {
    return sample(new TestState(CATALOG), refusal, commands);
  }

  private static Sample sample(TestState state, String refusal, Command... commands) {
    return new Sample(state, List.of(commands), hex("02" + refusal));
  }

  private static Bytes hex(String fields) {
    return Bytes.ofHex(fields.replace(" ", ""));
  }

  private static Command put(long expectedRevision) {
    Bytes envelope = UnencryptedEnvelope.of(STORAGE, Bytes.EMPTY);
    return new Write(
        5, List.of(new Put(new ValueName("a"), new Condition(expectedRevision), "", envelope)));
  }

  /** Sets {@code cas_required}, and half of the custom metadata that a value can have. */
  private static Command configure(Permitted permitted, boolean isPatch, String key) {
    ValueMetadata.Update update =
        new ValueMetadata.Update(
            isPatch,
            new ValueSettings.Update(Optional.empty(), Optional.of(true), Optional.empty()),
            Optional.of(
                ImmutableSortedMap.of(key, "x".repeat(ValueMetadata.MAX_CUSTOM_BYTES / 2))));
    return new Write(5, List.of(new ValueChange.Configure(new ValueName("a"), permitted, update)));
  }

  private static Command patch(String key) {
    return configure(Permitted.BOTH, true, key);
  }

  private static Command completeFlow() {
    return new FlowChange.Complete(flow(0), TOKEN);
  }

  private static Command conflictingCommit() {
    return new Commit(List.of(Read.Row.of(State.REVISION, Optional.empty())), List.of(), 0);
  }

  private static Command store(Bytes key, int rowBytes) {
    return new Edit(tx -> tx.put(key, Bytes.wrap(new byte[rowBytes])));
  }

  private static Command storeLargeRows(int count) {
    Bytes row = Bytes.wrap(new byte[16 << 20]);
    return new Edit(tx -> LongStream.range(0, count).forEach(n -> tx.put(Rows.u64(n), row)));
  }

  private static Command undo() {
    return new Write(5, List.of(new Undo(new ValueName("a"), Condition.NONE)));
  }

  private static Command register(long node, int epoch, long incarnation) {
    return new Register(
        new Registration(
            STORAGE, new NodeId(node), new LocalEpoch(epoch), new Incarnation(0, incarnation)));
  }

  private static Command bootstrap(WrappedKey raft) {
    return new Bootstrap(
        TIME, key(STORAGE), raft, List.of(), ClusterVersion.INITIAL, Optional.empty());
  }

  private static Command[] generations(int count) {
    List<Token> chain = new ArrayList<>(List.of(TOKEN));
    while (chain.size() < count) {
      chain.add(TestState.token(chain.size(), 0, Optional.of(chain.get(chain.size() - 1))));
    }
    return chain.stream().map(TestState::create).toArray(Command[]::new);
  }

  private static WrappedKey withoutBytes(DekId id) {
    return new WrappedKey(id, WrappedDek.EMPTY);
  }

  private static WrappedKey withStorageBytes(DekId id) {
    return new WrappedKey(id, key(STORAGE).wrapped());
  }

  private static TestState withFull(String byteCounter) {
    return withFull(Bytes.utf8(byteCounter));
  }

  private static TestState withFull(Bytes byteCounter) {
    TestState state = TestState.bootstrapped(CATALOG);
    state.putCounter(byteCounter, 64 << 20);
    return state;
  }

  private static TestState withFullGroup(long group) {
    TestState state = new TestState(CATALOG);
    state.putCounter(Bytes.utf8("!secret-id-bytes|").concat(Rows.u64(group)), 16 << 20);
    return state;
  }

  private static TestState withFullRing() {
    List<RingKey> keys =
        LongStream.rangeClosed(1, KeyRing.MAX_KEYS)
            .mapToObj(DekId::new)
            .map(
                id ->
                    new RingKey(key(id), id.equals(RAFT) ? Purpose.RAFT : Purpose.STORAGE, TIME, 1))
            .toList();
    TestState state = new TestState(CATALOG);
    state.putRow(KeyRingCodec.KEY, KeyRingCodec.encode(new KeyRing(STORAGE, RAFT, keys)));
    return state;
  }
}
