// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The people who have signed in, from cluster version 4. Each login method has a limit of its own.
 *
 * <pre>
 * "!person|" principal     the record, see {@link PersonRecord}
 * "!people-bytes|" path    u64, the size of the records of a login method
 * "!people-adopted"        empty; present once the people of all older tokens have records
 * </pre>
 */
public final class PersonTable {
  /** About 50,000 typical people. */
  static final long MAX_BYTES_PER_METHOD = 8L << 20;

  /** Eviction starts above this size, so that logins rarely meet the limit. */
  private static final long TARGET_BYTES = MAX_BYTES_PER_METHOD / 4 * 3;

  public static final Bytes PEOPLE = Bytes.utf8("!person|");
  static final Bytes ADOPTED = Bytes.utf8("!people-adopted");
  private static final Bytes SIZES = Bytes.utf8("!people-bytes|");

  private PersonTable() {}

  public static List<TableSpec> tables() {
    return List.of(
        new TableSpec(PEOPLE, (principal, row) -> PersonRecord.decode(Rows.string(principal), row))
            .withSecretKeys(),
        TableSpec.ofNumbers(SIZES).withSecretKeys().holding(TableSpec.Content.DERIVED),
        TableSpec.index(ADOPTED));
  }

  public static Optional<PersonRecord> get(State state, String principal) {
    return state.get(key(principal)).map(row -> PersonRecord.decode(principal, row));
  }

  /** The people whose principals start with a prefix. Scans the store. */
  public static Stream<PersonRecord> all(State state, String prefix) {
    return state.all(
        key(prefix), (rest, row) -> PersonRecord.decode(prefix + Rows.string(rest), row));
  }

  /**
   * What the tokens from before cluster version 4 add to the records, by principal. This scans the
   * tokens only until their people have been {@linkplain PersonChange.Adopt adopted}.
   */
  public static SortedMap<String, PersonRecord> awaitingAdoption(State state) {
    SortedMap<String, PersonRecord> people = new TreeMap<>();
    BinaryOperator<PersonRecord> latest =
        BinaryOperator.maxBy(Comparator.comparingLong(PersonRecord::lastSeen));
    if (state.get(ADOPTED).isEmpty()) {
      TokenTable.all(state)
          .flatMap(token -> PersonRecord.of(token).stream())
          .filter(person -> isNewerThanStored(state, person))
          .forEach(person -> people.merge(person.principal(), person, latest));
    }
    return people;
  }

  static boolean isNewerThanStored(State state, PersonRecord person) {
    return get(state, person.principal())
        .map(stored -> stored.lastSeen() < person.lastSeen())
        .orElse(true);
  }

  /** Records a person's login, and returns whether there is room. An operator always has room. */
  static boolean recordLogin(CommandTransaction tx, PersonRecord person) {
    Bytes size = sizeKey(person.principal());
    long before = tx.counter(size);
    put(tx, person);
    return tx.counter(size) <= Math.max(before, MAX_BYTES_PER_METHOD) || isOperator(tx, person);
  }

  /** The people to forget, so that every login method is within its target. Scans the store. */
  public static Stream<String> evictions(State state) {
    return state.names(SIZES).flatMap(method -> evictions(state, method).stream());
  }

  /** Starts with those who have not signed in for longest. */
  private static List<String> evictions(State state, String method) {
    long target = MountTable.get(state, method).isPresent() ? TARGET_BYTES : 0;
    long excess = state.counter(SIZES.concat(Bytes.utf8(method))) - target;
    if (excess <= 0) {
      return List.of();
    }
    Iterator<PersonRecord> candidates =
        all(state, method)
            .filter(
                person -> methodOf(person.principal()).equals(method) && isEvictable(state, person))
            .sorted(Comparator.comparingLong(PersonRecord::lastSeen))
            .toList()
            .iterator();
    List<String> evicted = new ArrayList<>();
    while (excess > 0 && candidates.hasNext()) {
      PersonRecord person = candidates.next();
      evicted.add(person.principal());
      excess -= key(person.principal()).length() + person.encode().length();
    }
    return evicted;
  }

  /** Whether a person is no operator, and has no token, grant or denial. */
  static boolean isEvictable(State state, PersonRecord person) {
    return !isOperator(state, person)
        && !TokenTable.hasAny(state, person.principal())
        && PolicyTable.get(state, PolicyName.ownedBy(person.principal())).isEmpty();
  }

  private static boolean isOperator(State state, PersonRecord person) {
    return person.lastLoginIn(state).filter(PersonRecord.LastLogin::wasOperator).isPresent();
  }

  /** Adds a row to the size of its login method, if it is a record. */
  public static void count(CommandTransaction tx, Bytes key, Bytes row) {
    if (key.startsWith(PEOPLE)) {
      tx.add(sizeKey(Rows.string(key.suffix(PEOPLE.length()))), key.length() + row.length());
    }
  }

  static void put(CommandTransaction tx, PersonRecord person) {
    TableEdits.putCounted(
        tx, key(person.principal()), person.encode(), sizeKey(person.principal()));
  }

  static void remove(CommandTransaction tx, String principal) {
    TableEdits.removeCounted(tx, key(principal), sizeKey(principal));
  }

  private static Bytes key(String principal) {
    return PEOPLE.concat(Bytes.utf8(principal));
  }

  private static Bytes sizeKey(String principal) {
    return SIZES.concat(Bytes.utf8(methodOf(principal)));
  }

  private static String methodOf(String principal) {
    return principal.substring(0, principal.lastIndexOf('/') + 1);
  }
}
