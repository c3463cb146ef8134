// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.AccessChange;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.writer.Registration;
import java.util.List;

/**
 * What a caller wants to change in the replicated state. These are all kinds of changes. {@link
 * CommandCodec} has their bytes.
 *
 * <p>Every member decides on every command, in the order of the log. A decision reads nothing but
 * the command and the {@link State}: no clock, no random number, no setting. So all members come to
 * the same result.
 */
public sealed interface Command {

  /** Changes the tables, or refuses. The {@link StateMachine} calls this once for each request. */
  StoredResult decide(State state, long revision);

  /** A process asks for an epoch in which it may seal. */
  record Register(Registration registration) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return WriterRules.register(state, registration, revision);
    }
  }

  /** Adds the first pair of keys, and registers writers under them. */
  record Bootstrap(
      CreatedAt createdAt, WrappedKey storage, WrappedKey raft, List<Registration> cohort)
      implements Command {
    public static final int COHORT_MAX = 16_384;

    public Bootstrap {
      cohort = List.copyOf(cohort);
      checkArgument(cohort.size() <= COHORT_MAX, "A cohort has at most %s writers.", COHORT_MAX);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.bootstrap(state, this, revision);
    }
  }

  /** Adds a key, makes it the active one of its purpose, and registers the member that made it. */
  record Rotate(
      CreatedAt createdAt, Kind kind, Purpose purpose, WrappedKey key, Registration proposer)
      implements Command {

    /** Only the first kind takes effect. The others have no key bytes, and are refused. */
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

      boolean admits(Purpose purpose, WrappedKey key) {
        return key.wrapped().isNone() == (this != ROTATE)
            && (this != ENABLE_STORAGE_ENVELOPE || purpose == Purpose.STORAGE)
            && (this != ENABLE_RAFT_ENVELOPE || purpose == Purpose.RAFT);
      }
    }

    public Rotate {
      checkArgument(kind.admits(purpose, key), "%s does not fit the purpose and the key.", kind);
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.rotate(state, this, revision);
    }
  }

  /**
   * Wraps every key with another KEK. The keys and all registrations stay the same.
   *
   * @param keys all keys of the ring, in the order of their ids
   */
  record Rewrap(CreatedAt.Recorded createdAt, List<WrappedKey> keys) implements Command {
    public Rewrap {
      keys = List.copyOf(keys);
      checkArgument(isCount(keys.size()), "A ring has 2 to %s keys.", KeyRing.KEYS_MAX);
    }

    static boolean isCount(long keys) {
      return keys >= 2 && keys <= KeyRing.KEYS_MAX;
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return KeyRules.rewrap(state, this, revision);
    }
  }

  /** Changes who may do what. */
  record ChangeAccess(AccessChange change) implements Command {
    @Override
    public StoredResult decide(State state, long revision) {
      return AccessRules.decide(state, change, revision);
    }
  }

  /**
   * Changes values: all of them, or none. An undo is alone, because it copies a text.
   *
   * @param at the serving member's clock, in milliseconds since 1970
   */
  record Write(long at, List<ValueChange> changes) implements Command {
    public static final int CHANGES_MAX = 1000;

    public Write {
      changes = List.copyOf(changes);
      checkArgument(isCount(changes.size()), "A request has 1 to %s changes.", CHANGES_MAX);
      checkArgument(
          changes.size() == 1 || areOfDifferentValues(changes), "Two changes have the same name.");
      checkArgument(
          changes.size() == 1 || changes.stream().noneMatch(ValueChange.Undo.class::isInstance),
          "An undo is the only change of a request.");
    }

    static boolean isCount(int changes) {
      return changes >= 1 && changes <= CHANGES_MAX;
    }

    /** Versions are sealed again without a new one, so several of them can have one name. */
    static boolean areOfDifferentValues(List<ValueChange> changes) {
      List<ValueName> names =
          changes.stream()
              .filter(change -> !(change instanceof ValueChange.Reseal))
              .map(ValueChange::name)
              .toList();
      return names.stream().distinct().count() == names.size();
    }

    @Override
    public StoredResult decide(State state, long revision) {
      return ValueRules.write(state, this, revision);
    }
  }
}
