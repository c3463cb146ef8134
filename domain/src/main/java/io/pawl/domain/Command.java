// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Registration;
import java.util.List;

/**
 * A change to the replicated state, encoded by {@link CommandCodec}.
 *
 * <p>Every member decides every command, in log order. A decision reads only the command and the
 * {@link State}, never a clock, a random number or a setting, so all members reach the same result.
 */
public sealed interface Command {

  /**
   * Applies this command or refuses it. The {@link StateMachine} calls this once per request, and
   * discards the writes of a refused command.
   */
  StoredResult decide(State state, long revision);

  /** The cluster version that introduced this command. Older releases cannot decode it. */
  default ClusterVersion since() {
    return ClusterVersion.INITIAL;
  }

  /** Registers an epoch, which a writer needs before it can encrypt. */
  record Register(Registration registration) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return WriterRules.register(state, registration, revision);
    }
  }

  /**
   * Adds the initial storage and Raft keys.
   *
   * @param cohort writers to register under them. The entry format allows any, but members send
   *     none, and register when they first encrypt
   * @param clusterVersion the version at which a new cluster starts. A restored cluster keeps the
   *     version of its backup instead
   */
  record Bootstrap(
      CreatedAt createdAt,
      WrappedKey storage,
      WrappedKey raft,
      List<Registration> cohort,
      ClusterVersion clusterVersion)
      implements Command {
    public static final int MAX_COHORT_SIZE = 16_384;

    public Bootstrap {
      cohort = List.copyOf(cohort);
      checkArgument(
          cohort.size() <= MAX_COHORT_SIZE,
          "A cohort must not exceed %s writers.",
          MAX_COHORT_SIZE);
    }

    /** The bootstrap of Pawl 1.0, which names no cluster version. */
    public Bootstrap(
        CreatedAt createdAt, WrappedKey storage, WrappedKey raft, List<Registration> cohort) {
      this(createdAt, storage, raft, cohort, ClusterVersion.INITIAL);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.bootstrap(state, this, revision);
    }
  }

  /** Adds a key, activates it for its purpose, and registers the member that generated it. */
  record Rotate(
      CreatedAt createdAt, Kind kind, Purpose purpose, WrappedKey key, Registration proposer)
      implements Command {

    /**
     * Only {@link #ROTATE} takes effect. The other kinds are reserved by the golden vectors (see
     * {@code docs/reference/formats.md}): they would turn encryption on, which in Pawl is never
     * off, so they are decoded but always refused.
     */
    public enum Kind {
      ROTATE(1),
      ENABLE_STORAGE_ENVELOPE(4),
      ENABLE_RAFT_ENVELOPE(5);

      private final int subtag;

      Kind(int subtag) {
        this.subtag = subtag;
      }

      int subtag() {
        return subtag;
      }

      boolean allows(Purpose purpose, WrappedKey key) {
        return key.wrapped().isEmpty() == (this != ROTATE)
            && (this != ENABLE_STORAGE_ENVELOPE || purpose == Purpose.STORAGE)
            && (this != ENABLE_RAFT_ENVELOPE || purpose == Purpose.RAFT);
      }
    }

    public Rotate {
      checkArgument(kind.allows(purpose, key), "Wrong purpose or key for %s.", kind);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.rotate(state, this, revision);
    }
  }

  /**
   * Rewraps every key with a new KEK. The keys themselves and all registrations are unchanged.
   *
   * @param keys every key in the ring, in id order
   */
  record Rewrap(CreatedAt.Recorded createdAt, List<WrappedKey> keys) implements Command {
    public Rewrap {
      keys = List.copyOf(keys);
      checkArgument(
          isValidCount(keys.size()), "A key ring must have 2 to %s keys.", KeyRing.MAX_KEYS);
    }

    static boolean isValidCount(long keys) {
      return keys >= 2 && keys <= KeyRing.MAX_KEYS;
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.rewrap(state, this, revision);
    }
  }

  /** A rotation that applies only while a key is active, so that racing leaders cause only one. */
  record AutoRotate(DekId replacing, Rotate rotation) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.autoRotate(state, this, revision);
    }
  }

  /**
   * Sets how old an active key may become before the leader replaces it.
   *
   * @param period in milliseconds; 0 turns the schedule off
   */
  record ScheduleRotation(long period) implements Command {
    public ScheduleRotation {
      checkArgument(
          period == 0 || period >= TransitKey.MIN_ROTATE_PERIOD,
          "The rotation period must be at least an hour.");
    }

    @Override
    public StoredResult decide(State state, long revision) {
      state.keys().putRotationPeriod(period);
      return new Result.Done(revision, 0);
    }
  }

  /**
   * Removes a key from the ring for good, unless it is active or encrypts stored data. The proposer
   * must have checked that no member's log needs it, which the replicated state does not show.
   */
  record Retire(DekId key) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.retire(state, key, revision);
    }
  }

  /**
   * Raises the cluster version, unless it is that high already.
   *
   * @param members the ids of the members that support the target. The state does not know the
   *     membership, so it is the leader that checks them, before it appends the command
   */
  record Upgrade(ClusterVersion target, List<String> members) implements Command {
    public Upgrade {
      members = List.copyOf(members);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      state.raiseClusterVersion(target);
      return new Result.Done(revision, 0);
    }
  }

  /** Changes nothing. A member proposes it when it needs an entry at the end of the log. */
  record Noop() implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return new Result.Done(revision, 0);
    }
  }

  /** Creates, renews, uses, revokes or sweeps tokens. */
  record ChangeTokens(TokenChange change) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return new TokenRules(state.tokens(), revision).decide(change);
    }
  }

  /** Changes a role or the configuration of a login method. */
  record ChangeLogins(LoginChange change) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return LoginRules.decide(state, change, revision);
    }
  }

  /** Creates, redeems, destroys or sweeps secret IDs. */
  record ChangeSecretIds(SecretIdChange change) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return new SecretIdRules(state, revision).decide(change);
    }
  }

  /** Creates, rotates, configures, deletes or re-encrypts a transit key. */
  record ChangeTransit(TransitChange change) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return new TransitRules(state, revision).decide(change);
    }
  }

  /** Creates or replaces a policy, for every token and certificate that names it. */
  record PutPolicy(Policy policy) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return PolicyRules.put(state, policy, revision);
    }
  }

  /** Removes a policy, if it exists. */
  record DeletePolicy(PolicyName name) implements Command {
    public DeletePolicy {
      checkArgument(
          !name.equals(PolicyName.ROOT) && !name.equals(PolicyName.DEFAULT),
          "The %s policy cannot be deleted.",
          name);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return PolicyRules.delete(state, name, revision);
    }
  }

  /** Adds a mount. Its id is replaced with the revision of this command. */
  record AddMount(Mount mount) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return MountRules.add(state, mount, revision);
    }
  }

  /** Replaces the settings of a mount, and may upgrade it from KV version 1 to 2. */
  record TuneMount(Mount mount) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return MountRules.tune(state, mount, revision);
    }
  }

  /** Removes a mount, if it exists. Its data is unreachable at once, and is swept later. */
  record RemoveMount(String path) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return MountRules.remove(state, path, revision);
    }
  }

  /**
   * Deletes some of the data of a removed mount.
   *
   * @param keys of its rows; empty once none are left, which ends the sweep
   */
  record SweepMount(long mount, List<Bytes> keys) implements Command {
    public static final int MAX_KEYS = 100;

    public SweepMount {
      keys = List.copyOf(keys);
      checkArgument(keys.size() <= MAX_KEYS, "A sweep must not exceed %s rows.", MAX_KEYS);
      checkArgument(
          keys.stream().allMatch(key -> MountTable.dataPrefixes(mount).anyMatch(key::startsWith)),
          "A sweep must only name rows of its mount.");
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return MountRules.sweep(state, this, revision);
    }
  }

  /**
   * Changes values atomically. An undo must be the only change, because it copies an envelope and
   * could otherwise multiply the size of a commit.
   *
   * @param at the serving member's clock, in Unix milliseconds
   * @param defaults the settings of the values' mount. The proposal's guard keeps them current
   */
  record Write(long at, ValueSettings defaults, List<ValueChange> changes) implements Command {
    public static final int MAX_CHANGES = 1000;

    public Write {
      changes = List.copyOf(changes);
      checkArgument(
          isValidCount(changes.size()), "A request must have 1 to %s changes.", MAX_CHANGES);
      checkArgument(
          changes.size() == 1 || haveDistinctNames(changes),
          "A request must not change the same value twice.");
      checkArgument(
          changes.size() == 1 || changes.stream().noneMatch(ValueChange.Undo.class::isInstance),
          "An undo cannot be combined with other changes.");
    }

    /** A write that no mount's settings apply to. */
    public Write(long at, List<ValueChange> changes) {
      this(at, ValueSettings.UNSET, changes);
    }

    static boolean isValidCount(int changes) {
      return changes >= 1 && changes <= MAX_CHANGES;
    }

    /** Re-encryption is exempt, because it may change several versions of one value. */
    static boolean haveDistinctNames(List<ValueChange> changes) {
      // Unlike names, bytes are comparable, so colliding hash codes do not slow this down.
      List<Bytes> names =
          changes.stream()
              .filter(change -> !(change instanceof ValueChange.Reencrypt))
              .map(change -> change.name().toBytes())
              .toList();
      return names.stream().distinct().count() == names.size();
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return ValueRules.write(state, this, revision);
    }
  }
}
