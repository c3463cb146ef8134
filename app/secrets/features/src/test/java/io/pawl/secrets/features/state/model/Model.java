// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Specifies guards, retries and revisions, and dispatches each command to its feature's model. */
final class Model {
  /** How many revisions may follow the one in a request id before the request is forgotten. */
  static final long RETRY_WINDOW = 1_000_000;

  private static final long REVISIONS_SKIPPED_BY_RESTORE = 1L << 32;
  private static final Bytes RESULTS = Bytes.utf8("!result|");

  final KeysModel keys = new KeysModel();
  final ValuesModel values = new ValuesModel(keys);
  final MountsModel mounts = new MountsModel();
  final TokensModel tokens = new TokensModel(mounts);
  final LoginsModel logins = new LoginsModel(keys, tokens, values);
  final TransitModel transit = new TransitModel(keys);
  final PoliciesModel policies = new PoliciesModel();
  final GroupsModel groups = new GroupsModel();
  private final PeopleModel people = new PeopleModel();
  private final FlowsModel flows = new FlowsModel(tokens);

  private final List<Proposal> history = new ArrayList<>();
  private final Map<RequestId, Result> results = new HashMap<>();
  private final RowCheck rowCheck = new RowCheck(CATALOG);
  private long revision;
  private long rulesVersion;
  private long expiredBefore;
  private int clusterVersion = 1;

  long revision() {
    return revision;
  }

  /** Every proposal so far, oldest first. */
  List<Proposal> history() {
    return Collections.unmodifiableList(history);
  }

  /** Returns the expected result. A refusal that has no {@link RefusalCode} has an empty detail. */
  Result apply(Proposal proposal) {
    history.add(proposal);
    RequestId id = proposal.id();
    if (!holds(proposal.guard())) {
      Coverage.record(Scenario.STALE_GUARD);
      return new Refused(CoreError.AUTHORIZATION_STALE, "");
    }
    if (namesKek(proposal.command()) && clusterVersion < 6) {
      Coverage.record(Scenario.COMMAND_NEWER_THAN_CLUSTER);
      return new Refused(CoreError.UPGRADE_REQUIRED, "");
    }
    Coverage.record(proposal.guard().getClass());
    if (id.seenRevision() > revision) {
      Coverage.record(Scenario.FUTURE_ID);
      return new Refused(CoreError.INPUT_MALFORMED, "");
    }
    if (isForgotten(id)) {
      Coverage.record(Scenario.FORGOTTEN_ID);
      return new Refused(CoreError.REQUEST_FORGOTTEN, "");
    }
    Result earlier = results.get(id);
    if (earlier != null) {
      Coverage.record(
          earlier instanceof Done ? Scenario.RETRY_OF_SUCCESS : Scenario.RETRY_OF_REFUSAL);
      return earlier;
    }
    try {
      Done done = execute(proposal.command(), revision + 1);
      Coverage.recordAccepted(proposal.command());
      return remember(id, done);
    } catch (Rejection rejection) {
      Coverage.record(rejection.code());
      // The member re-encrypts the value and retries with the same id, which must still be unused.
      return Set.of(
                  CoreRefusal.KEY_REPLACED,
                  CoreRefusal.NO_ACTIVE_KEY,
                  CoreRefusal.KEY_ALREADY_ROTATED,
                  CoreRefusal.KEK_CHANGED)
              .contains(rejection.code())
          ? rejection.toResult()
          : remember(id, rejection.toResult());
    }
  }

  private static boolean namesKek(Command command) {
    return command instanceof KekChange.Replace || command instanceof KekChange.Release;
  }

  private boolean holds(Guard guard) {
    if (guard instanceof Guard.None) {
      return true;
    } else if (guard instanceof AccessGuard relied) {
      return relied.bearer().stream().allMatch(token -> tokens.isValid(token.digest(), token.at()))
          && Premises.allHold(relied.premises(), this);
    }
    throw new AssertionError("Add a rule to the model for " + guard.getClass());
  }

  private boolean isForgotten(RequestId id) {
    return id.seenRevision() < expiredBefore || revision - id.seenRevision() > RETRY_WINDOW;
  }

  private Result remember(RequestId id, Result result) {
    revision++;
    results.put(id, result);
    return result;
  }

  private Done execute(Command command, long next) throws Rejection {
    if (command instanceof Write write) {
      return new Done(next, values.write(write, next));
    } else if (command instanceof Register register) {
      return RegistrationResults.of(next, keys.register(register.registration()));
    } else if (command instanceof TransitChange change) {
      return new Done(next, transit.change(change, next));
    } else if (command instanceof KeyChange.Bootstrap bootstrap) {
      keys.bootstrap(bootstrap, next);
      clusterVersion = Math.max(clusterVersion, bootstrap.clusterVersion().value());
    } else if (command instanceof KeyChange.Rotate rotate) {
      keys.rotate(rotate, next);
    } else if (command instanceof KekChange change) {
      keys.changeKek(change);
    } else if (command instanceof KeyChange.AutoRotate rotate) {
      keys.rotate(rotate, next);
    } else if (command instanceof KeyChange.ScheduleRotation schedule) {
      keys.schedule(schedule.period());
    } else if (command instanceof Upgrade upgrade) {
      clusterVersion = Math.max(clusterVersion, upgrade.target().value());
    } else if (command instanceof ExpireResults expiry) {
      expiredBefore = Math.max(expiredBefore, Math.min(expiry.refuseBefore(), revision));
    } else if (command instanceof KeyChange.Retire retire) {
      keys.retire(
          retire.key(),
          values.ciphertextsUnder(retire.key()) + transit.ciphertextsUnder(retire.key()));
    } else if (command instanceof TokenChange change) {
      tokens.change(change);
    } else if (command instanceof PersonChange change) {
      people.change(
          change,
          name ->
              tokens.hasAny(name) || policies.stored(PolicyName.ownedBy(name).value()).isPresent());
    } else if (command instanceof LoginChange change) {
      logins.change(change, next);
      rulesVersion = next;
    } else if (command instanceof SecretIdChange change) {
      logins.change(change, next);
    } else if (command instanceof GroupChange change) {
      groups.change(change);
      rulesVersion = next;
    } else if (command instanceof FlowChange change) {
      flows.change(change);
    } else if (command instanceof PolicyChange.Put put) {
      policies.put(put.policy());
      rulesVersion = next;
    } else if (command instanceof PolicyChange.Delete delete) {
      policies.delete(delete.name());
      rulesVersion = next;
    } else if (command instanceof MountChange.Add add) {
      mounts.add(add.mount(), next);
      rulesVersion = next;
    } else if (command instanceof MountChange.Tune tune) {
      mounts.tune(tune.mount());
      rulesVersion = next;
    } else if (command instanceof MountChange.Remove remove) {
      mounts.remove(remove.path());
      rulesVersion = next;
    } else if (command instanceof MountChange.Sweep sweep) {
      sweep(sweep, next);
    } else if (!(command instanceof Noop)) {
      throw new AssertionError("Add a rule to the model for " + command.getClass());
    }
    return new Done(next, 0);
  }

  private void sweep(MountChange.Sweep sweep, long next) {
    if (mounts.isUnswept(sweep.mount())) {
      values.sweep(sweep.keys());
      transit.sweep(sweep.keys());
      if (groups.sweep(sweep.keys())) {
        rulesVersion = next;
      }
      if (sweep.keys().isEmpty()) {
        mounts.swept(sweep.mount());
      }
    }
  }

  void restoreFromBackup(KeyChange.Bootstrap newKeys, ClusterId origin, boolean keepTokens) {
    revision += REVISIONS_SKIPPED_BY_RESTORE;
    keys.inherit(newKeys, origin, revision);
    values.clearEvents();
    if (!keepTokens) {
      tokens.clear();
      logins.clearSecretIds();
    }
  }

  /** Asserts that the stored state equals the model's. */
  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    assertThat(state.revision()).as("revision").isEqualTo(revision);
    assertThat(state.clusterVersion().value()).isEqualTo(clusterVersion);
    assertThat(Rules.version(state)).as("rules version").isEqualTo(rulesVersion);
    rowCheck.verify(rows);
    keys.verify(rows);
    transit.verify(rows);
    values.verify(state, Tables.rows(rows, "!envelope|").size());
    tokens.verify(rows);
    people.verify(state);
    logins.verify(rows);
    groups.verify(rows);
    flows.verify(rows);
    policies.verify(rows);
    mounts.verify(rows);
    verifyResults(rows);
  }

  /** Forgotten results are garbage-collected lazily, so they may or may not still be stored. */
  private void verifyResults(OrderedBytes rows) {
    Set<RequestId> stored = Sets.newHashSetWithExpectedSize(results.size());
    rows.scan(
        RESULTS,
        (key, row) ->
            key.startsWith(RESULTS)
                && stored.add(Rows.parse(key.suffix(RESULTS.length()), RequestId::read)));
    if (!stored.equals(results.keySet())) {
      assertThat(Sets.symmetricDifference(stored, results.keySet()))
          .as("ids whose result is missing or unexpected")
          .allMatch(this::isForgotten);
    }
  }
}
