// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.RecordedSchema;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.secrets.features.approle.state.AppRoleRefusal;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.groups.state.GroupRefusal;
import io.pawl.secrets.features.kv.state.KvRefusal;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginRefusal;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.OidcRefusal;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitRefusal;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreRefusal;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsCoverage;

/**
 * Fails a property unless every outcome occurred in at least one of its tries.
 *
 * <p>The required outcomes are derived from the production types. A new command, change, guard or
 * refusal code therefore fails the build until the model generates it and has a rule for it.
 */
final class Coverage {
  private static final String LABEL = "outcomes";
  private static final int LAST_UNGATED_OPCODE = 0x21;

  /** Cases that neither a type nor a refusal code identifies. */
  enum Scenario {
    REGISTRATION_UNDER_INHERITED_KEY,
    REGISTRATION_UNDER_RETIRED_KEY,
    ROTATION_TO_RETIRED_ID,
    VERSION_EVICTED,
    VERSION_EXPIRED,
    VALUE_SWEPT,
    REENCRYPTED_UNDER_NEW_KEY,

    STALE_GUARD,
    STALE_PREMISE,

    COMMAND_NEWER_THAN_CLUSTER,
    EXPIRED_TOKEN,
    INVALID_ANCESTOR,
    LOGIN_METHOD_DISABLED,
    RENEWAL_CAPPED,
    LAST_USE,
    TOKEN_SWEPT,
    SECRET_ID_USED_UP,
    SECRET_ID_SWEPT,
    LOGIN_SECRET_DESTROYED,
    ALIAS_SWEPT,
    FLOW_SWEPT,
    TRANSIT_ROTATION_OVERTAKEN,
    TRANSIT_VERSION_TRIMMED,
    TRANSIT_VERSION_REENCRYPTED,
    TRANSIT_VERSION_SWEPT,
    TRANSIT_VERSION_WITH_RING_ID,
    RING_KEY_WITH_TRANSIT_ID,
    WRITERS_REMOVED_WITH_VERSION,
    REGISTRATION_UNDER_INHERITED_VERSION,
    FUTURE_ID,
    FORGOTTEN_ID,
    RETRY_OF_SUCCESS,
    RETRY_OF_REFUSAL
  }

  private Coverage() {}

  /** Records a {@link Scenario}, a {@link RefusalCode}, or the class of something accepted. */
  static void record(Object outcome) {
    Statistics.label(LABEL).collect(outcome);
  }

  static void recordAccepted(Command command) {
    record(command.getClass());
    int code = Byte.toUnsignedInt(command.encode().toArray()[0]);
    record(opcode(code));
    if (code > LAST_UNGATED_OPCODE) {
      assertThat(command.since())
          .as("since() of %s, which is newer than the minimum cluster version", command)
          .isNotEqualTo(ClusterVersion.MINIMUM);
    }
  }

  private static String opcode(int code) {
    return "opcode %02x".formatted(code);
  }

  /** Registers the check, which jqwik runs after the last try. */
  static void requireEveryOutcome() {
    Statistics.label(LABEL).coverage(Coverage::check);
  }

  private static void check(StatisticsCoverage coverage) {
    List<Object> required = new ArrayList<>(EnumSet.allOf(Scenario.class));
    for (Slice slice : CATALOG.slices().implementing(Slice.class)) {
      RecordedSchema schema = RecordedSchema.of(slice, CATALOG.slices());
      required.addAll(schema.refusals());
      schema.opcodes().forEach(code -> required.add(opcode(code)));
    }
    required.add(AccessGuard.class);
    // These limits take too many commands or bytes to reach. StoredResultTest covers their
    // refusals.
    required.removeAll(
        List.of(
            CoreRefusal.KEY_RING_FULL,
            AccessRefusal.MOUNTS_FULL,
            KvRefusal.METADATA_TOO_LARGE,
            AccessRefusal.TOKENS_FULL,
            AccessRefusal.PEOPLE_FULL,
            LoginRefusal.ROLES_FULL,
            GroupRefusal.GROUPS_FULL,
            OidcRefusal.FLOWS_FULL,
            AppRoleRefusal.SECRET_IDS_FULL,
            TransitRefusal.TRANSIT_KEYS_FULL,
            AccessRefusal.POLICIES_FULL));
    // No feature uses transactions. CommitProperties covers this refusal.
    required.remove(CoreRefusal.READS_CHANGED);
    // No feature exceeds the write limits. WriteLimitsTest covers these refusals.
    required.removeAll(
        List.of(
            CoreRefusal.ROW_KEY_LENGTH, CoreRefusal.ROW_TOO_LARGE, CoreRefusal.CHANGES_TOO_LARGE));
    // This is the bootstrap of cluster version 1, which a member refuses. See OldClusterTest.
    required.remove(opcode(0x04));
    // RestoreProperties covers the restore of a running cluster.
    required.remove(opcode(RestoreChange.OPCODE));
    required.removeAll(List.of(RestoreRefusal.values()));
    Stream.of(
            KeyChange.class,
            KekChange.class,
            PolicyChange.class,
            MountChange.class,
            ValueChange.class,
            TokenChange.class,
            PersonChange.class,
            LoginChange.class,
            SecretIdChange.class,
            GroupChange.class,
            FlowChange.class,
            TransitChange.class,
            Premise.class,
            RegistrationOutcome.Accepted.class)
        .forEach(type -> Collections.addAll(required, type.getPermittedSubclasses()));
    required.forEach(outcome -> coverage.check(outcome).count(count -> count > 0));
  }
}
