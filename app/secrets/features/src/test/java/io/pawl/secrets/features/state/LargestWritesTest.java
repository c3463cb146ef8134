// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.Limit.bytes;
import static io.pawl.domain.arbitrary.Limit.text;
import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.kv.ValueFixtures.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The largest names and values that the secret store accepts are within the write limits. */
class LargestWritesTest {
  private static final ValueName NAME = new ValueName(text(ValueName.MAX_LENGTH));

  private final TestState state = TestState.bootstrapped(CATALOG);

  @Test
  void the_longest_names_and_the_largest_value_fit() {
    // The name of a principal's own policy spends three bytes on each capital letter.
    String principal = "A".repeat(300);
    TokenSpec spec = TokenSpec.of(Identity.named(principal, false), 1);
    AppRoleBinding binding = new AppRoleBinding(text(256), 0, 0);
    Role role = new Role(new RoleName(text(128)), TokenSettings.DEFAULT, binding, Annotations.NONE);
    Mount mount = new Mount("auth/" + text(122) + "/", 0, binding.method(), Mount.Settings.UNSET);
    long mountId = state.execute(new MountChange.Add(mount)).orThrow().revision();

    List.of(
            write(put(ValueChange.Put.MAX_LENGTH)),
            AccessFixtures.ownPolicy(principal, List.of()),
            TestState.create(Token.issue(Token.digestOf(""), spec, Optional.empty(), 0)),
            new LoginChange.PutRole(mountId, role),
            SignOnFixtures.put(
                new Group(
                        "1",
                        text(256),
                        AccessFixtures.policies(0),
                        ImmutableSortedMap.of(),
                        Optional.empty())
                    .with(SignOnFixtures.alias("2", text(256), mountId))),
            TransitFixtures.createKey(new TransitName(mountId, text(128)), 100))
        .forEach(command -> state.execute(command).orThrow());

    assertThat(state.rows().keySet().stream().mapToInt(Bytes::length).max()).hasValue(918);
  }

  @Test
  void a_full_key_ring_fits() {
    List<RingKey> keys =
        LongStream.rangeClosed(1, KeyRing.MAX_KEYS)
            .mapToObj(LargestWritesTest::largestKey)
            .toList();

    assertThat(KeyRingCodec.encode(new KeyRing(STORAGE, RAFT, keys)).length())
        .isBetween(16 << 20, WriteLimits.MAX_ROW_BYTES);
  }

  private static RingKey largestKey(long number) {
    DekId id = new DekId(number);
    boolean isActive = id.equals(STORAGE) || id.equals(RAFT);
    return new RingKey(
        id,
        id.equals(RAFT) ? Purpose.RAFT : Purpose.STORAGE,
        new WrappedDek(Rows.u64(number).concat(bytes(WrappedDek.MAX_LENGTH - Long.BYTES))),
        TIME,
        1,
        isActive ? Optional.empty() : Optional.of(new ClusterId(1, 2)));
  }

  /** Destroying versions removes each envelope, and also rewrites the history. */
  @Test
  void the_largest_transaction_fits() {
    ValueMetadata.Update metadata =
        new ValueMetadata.Update(
            false,
            new ValueSettings.Update(Optional.of(100L), Optional.empty(), Optional.empty()),
            Optional.of(ImmutableSortedMap.of("k", text(ValueMetadata.MAX_CUSTOM_BYTES - 1))));
    state.execute(write(new ValueChange.Configure(NAME, ValueChange.Permitted.BOTH, metadata)));
    List<Long> versions = LongStream.rangeClosed(1, 100).boxed().toList();
    versions.forEach(version -> state.execute(write(put(0))).orThrow());
    Command destroy = write(new ValueChange.Mark(NAME, MarkKind.DESTROY, versions));

    Map<Bytes, Optional<Bytes>> writes = StateMachine.dryRun(state.view(), destroy).writes();
    long perValue =
        writes.entrySet().stream()
            .mapToLong(change -> WriteLimits.sizeOf(change.getKey(), change.getValue()))
            .sum();

    // A large transaction may also remove all changes that are retained for watches.
    Bytes changeKey = Bytes.utf8("!change|").concat(Rows.u64(0));
    long watches = 2L * ChangeTable.RETENTION * WriteLimits.sizeOf(changeKey, Optional.empty());
    assertThat(Write.MAX_CHANGES * perValue + watches)
        .isBetween(110L << 20, (long) WriteLimits.MAX_TOTAL_BYTES);
    assertThat((long) Write.MAX_CHANGES * writes.size() + 2L * ChangeTable.RETENTION)
        .isBetween(300_000L, (long) WriteLimits.MAX_CHANGES);
  }

  private static ValueChange put(int length) {
    return new ValueChange.Put(
        NAME,
        ValueChange.Condition.NONE,
        text(100),
        UnencryptedEnvelope.of(STORAGE, bytes(length)));
  }
}
