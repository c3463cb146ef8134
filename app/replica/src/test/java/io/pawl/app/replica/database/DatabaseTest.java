// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.database;

import static com.google.common.base.Preconditions.checkArgument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.reflect.Reflection;
import io.pawl.app.replica.Ledger;
import io.pawl.app.replica.ScriptedReplica;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogError;
import io.pawl.ports.store.StoreError;
import io.pawl.ports.system.Scheduler;
import io.pawl.ports.testkit.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application's calls on one thread, in virtual time. */
final class DatabaseTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes DRAFTS = Bytes.utf8("draft|");
  private static final Catalog CATALOG =
      Ledger.catalogWith(
          schema -> {
            schema.command(0x81, in -> new Ledger.Remove(in.blob("key")));
            schema.command(
                0x82,
                in -> new Careless(Mistake.valueOf(in.string("mistake")), Ciphertext.read(in)));
            schema.command(
                0x83,
                in -> new Wrapper(Ledger.CATALOG.decodeCommand(in.blob("inner")).orElseThrow()));
            schema.command(0x84, in -> new Grow());
            schema.tables(List.of(Table.index(DRAFTS)));
          });

  private final ScriptedReplica member = followerWithOneEntry();

  /** What happens to one attempt at a write. */
  enum Mishap {
    LOST_REQUEST,
    LOST_RESPONSE,
    DELAYED_REQUEST,
    NO_LEADER,
    ROTATION,
    FULL_DISK
  }

  @Property
  void a_write_takes_effect_once_if_acknowledged_and_never_if_refused(
      @ForAll @Size(max = 6) List<Mishap> mishaps) {
    ScriptedReplica run = followerWithOneEntry();
    List<Proposal> delayed = new ArrayList<>();
    mishaps.forEach(
        mishap -> run.log.script.add(proposal -> suffer(run, mishap, proposal, delayed)));

    Throwable failure = catchThrowable(() -> run.await(Ledger.put(run.database, "key", "new")));
    delayed.forEach(run.log::commit);

    long effects = run.log.leader.readableState().counter(Ledger.WRITES) - 1;
    if (failure == null) {
      assertThat(effects).isOne();
      assertThat(run.await(Ledger.get(run.database, "key"))).contains("new");
    } else {
      assertThat(mishaps).contains(Mishap.FULL_DISK);
      boolean isUnknown =
          failure.getCause() instanceof Fault fault
              && fault.sentinel() == CoreError.OUTCOME_UNKNOWN;
      assertThat(effects).isLessThanOrEqualTo(isUnknown ? 1 : 0);
    }
  }

  /** If the first attempt arrives later, it has the same id, and so gets the same result. */
  @Test
  void a_refusal_by_the_state_machine_settles_an_earlier_attempt() {
    member.log.script.add(proposal -> new Result.Unknown());
    member.log.script.add(proposal -> new Result.Refused(CoreError.KEY_UNKNOWN, ""));

    assertThatThrownBy(() -> member.await(Ledger.put(member.database, "key", "new")))
        .cause()
        .hasMessageStartingWith("KEY_UNKNOWN");
  }

  @Test
  void a_read_sees_a_write_that_this_member_has_not_applied_and_fails_without_a_quorum() {
    member.await(Ledger.put(member.database, "key", "new"));
    assertThat(member.await(Ledger.get(member.database, "key"))).contains("new");

    member.log.hasQuorum = false;
    assertThatThrownBy(() -> member.await(Ledger.get(member.database, "key")))
        .hasMessageContaining("NO_LEADER");
  }

  @Test
  void a_query_sees_one_revision() throws InterruptedException {
    Thread applier = new Thread(member.log::catchUp);

    long revisions =
        member.await(
            member.database.read(
                view -> {
                  long first = view.state().revision();
                  member.log.commitElsewhere(new Command.Noop());
                  applier.start();
                  Deadline.await(
                      () -> applier.getState() == Thread.State.WAITING || !applier.isAlive());
                  return view.state().revision() - first;
                }));

    applier.join();
    assertThat(revisions).isZero();
  }

  @Test
  void a_node_that_stops_ends_its_calls_and_says_which_may_have_taken_effect() {
    member.log.loseNextResponse(
        () -> member.database.abort(StoreError.STORE_CLOSED.fault("Stopped.")));

    assertThatThrownBy(() -> member.await(Ledger.put(member.database, "key", "new")))
        .hasMessageContaining("OUTCOME_UNKNOWN");
    assertThatThrownBy(() -> member.await(Ledger.put(member.database, "key", "newer")))
        .hasMessageContaining("STORE_CLOSED");
  }

  @Test
  void a_write_that_finds_no_free_thread_fails_and_never_takes_effect() {
    CompletableFuture<Void> freed = new CompletableFuture<>();
    Scheduler exhausted =
        Reflection.newProxy(
            Scheduler.class,
            (proxy, method, arguments) ->
                method.getName().equals("blocking")
                    ? freed.thenApply(free -> ((Supplier<?>) arguments[0]).get())
                    : method.invoke(member.time, arguments));
    Database stuck = new Database(() -> member.replica, exhausted);

    assertThatThrownBy(() -> member.await(Ledger.put(stuck, "key", "new")))
        .hasMessageContaining("OVERLOADED");
    freed.complete(null);

    assertThat(member.await(Ledger.get(member.database, "key"))).contains("old");
  }

  enum Mistake {
    THROWS,
    UNDECLARED_OPCODE,
    UNREAD_FIELD,
    UNDECLARED_TABLE,
    CIPHERTEXT_IN_PLAIN_TABLE
  }

  private record Careless(Mistake mistake, Ciphertext entry) implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      checkArgument(mistake != Mistake.THROWS, "A bug.");
      tx.put(
          mistake == Mistake.UNDECLARED_TABLE ? KEY : DRAFTS,
          mistake == Mistake.CIPHERTEXT_IN_PLAIN_TABLE ? encode() : KEY);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      entry.writeTo(
          out.u8(mistake == Mistake.UNDECLARED_OPCODE ? 0x90 : 0x82).string(mistake.name()));
      out.bytes(mistake == Mistake.UNREAD_FIELD ? KEY : Bytes.EMPTY);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "THROWS, A bug",
    "UNDECLARED_OPCODE, Declare it in a slice",
    "UNREAD_FIELD, mirrors writeTo",
    "UNDECLARED_TABLE, unknown table",
    "CIPHERTEXT_IN_PLAIN_TABLE, Use SealedTable.put"
  })
  void a_faulty_command_never_reaches_the_log(Mistake mistake, String advice) {
    assertRejected(
        cipher -> new Careless(mistake, cipher.encrypt(Ledger.ENTRIES, KEY, KEY)), advice);
  }

  @Test
  void a_table_that_retirement_does_not_know_of_gets_no_ciphertext() {
    assertRejected(
        cipher -> new Ledger.Put(cipher.encrypt(SealedTable.named("forgotten"), KEY, KEY)),
        "List it in the catalog");
  }

  @Test
  void an_unknown_table_is_not_listed_as_empty() {
    SealedTable typo = SealedTable.named("typo");

    assertThatThrownBy(
            () ->
                member.await(
                    member.database.read(view -> typo.keys(view.state(), Optional.empty()))))
        .hasMessageContaining("List it in the catalog");
  }

  @Test
  void a_write_can_neither_retire_a_key_nor_exceed_the_catalogs_version() {
    assertRejected(cipher -> new KeyChange.Retire(new DekId(1)), "Use keys()");
    assertRejected(
        cipher -> new Command.Upgrade(new ClusterVersion(9), List.of("n1-1")), "upgrade()");
    assertRejected(cipher -> new Ledger.Remove(KEY), "withApplicationVersion");
  }

  private record Wrapper(Command inner) implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      return inner.decide(tx);
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x83).blob(inner.encode());
    }
  }

  @Test
  void an_applications_own_command_cannot_retire_a_key() {
    DekId old = member.await(member.database.keys().active(Purpose.RAFT));
    member.log.commitElsewhere(
        member.replica.generator().rotate(Purpose.RAFT, member.replica.state()));

    assertRejected(cipher -> new Wrapper(new KeyChange.Retire(old)), "Use keys()");
  }

  @Test
  void an_applications_own_command_cannot_raise_the_cluster_version() {
    Command upgrade = new Command.Upgrade(ClusterVersion.ofApplication(1), List.of("n1-1"));

    assertRejected(cipher -> new Wrapper(upgrade), "upgrade()");
  }

  /** Writes a key that grows with each write, and is too long the second time. */
  private record Grow() implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(DRAFTS.concat(Bytes.wrap(new byte[500 * (int) tx.counter(Ledger.WRITES)])), KEY);
      tx.add(Ledger.WRITES, 1);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x84);
    }
  }

  @Test
  void a_command_that_exceeds_the_write_limits_only_after_its_trial_is_refused() {
    member.log.script.add(
        proposal -> {
          member.log.commitElsewhere(new Grow());
          return member.log.commit(proposal);
        });

    assertThatThrownBy(() -> member.await(member.database.write(cipher -> new Grow())))
        .hasMessageContaining("WRITE_LIMIT_EXCEEDED: The key of a row is 1006 bytes long");
    assertThat(member.await(Ledger.get(member.database, "key"))).contains("old");
  }

  @Test
  void before_cluster_version_4_the_trial_enforces_the_write_limits() {
    ScriptedReplica old = followerAt(CATALOG, ClusterVersion.V3);
    old.await(old.database.write(cipher -> new Grow()));

    assertThatThrownBy(() -> old.await(old.database.write(cipher -> new Grow())))
        .hasMessageContaining("WRITE_LIMIT_EXCEEDED");
  }

  @Test
  void the_trial_does_not_charge_a_cleanup_to_the_command() {
    Slice oversizedCleanup =
        new Slice() {
          @Override
          public void declare(Schema schema) {
            schema.tables(List.of(Table.index(DRAFTS)));
          }

          @Override
          public void cleanUp(Transaction tx, int interval) {
            tx.put(DRAFTS.concat(Bytes.wrap(new byte[1000])), KEY);
          }
        };
    ScriptedReplica old = followerAt(Ledger.catalogWith(oversizedCleanup), ClusterVersion.V3);
    while (old.log.leader.revision() < 999) {
      old.log.commitElsewhere(new Command.Noop());
    }

    old.await(Ledger.put(old.database, "key", "new"));

    assertThat(old.log.leader.revision()).isEqualTo(1000);
  }

  private void assertRejected(Function<Database.Encryptor, Command> command, String advice) {
    LogPosition before = member.log.leader.applied();
    assertThatThrownBy(() -> member.await(member.database.write(command)))
        .hasCauseInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(advice);
    assertThat(member.log.leader.applied()).isEqualTo(before);
  }

  private static ScriptedReplica followerWithOneEntry() {
    return followerAt(CATALOG, CATALOG.supportedVersion());
  }

  private static ScriptedReplica followerAt(Catalog catalog, ClusterVersion version) {
    ScriptedReplica follower = new ScriptedReplica(catalog);
    KeyChange.Bootstrap keys = follower.replica.generator().bootstrap(follower.state());
    follower.commit(
        new KeyChange.Bootstrap(
            keys.createdAt(), keys.storage(), keys.raft(), keys.cohort(), version));
    follower.await(Ledger.put(follower.database, "key", "old"));
    return follower;
  }

  private static Result suffer(
      ScriptedReplica run, Mishap mishap, Proposal proposal, List<Proposal> delayed) {
    return switch (mishap) {
      case LOST_REQUEST -> new Result.Unknown();
      case LOST_RESPONSE -> {
        run.log.commit(proposal);
        yield new Result.Unknown();
      }
      case DELAYED_REQUEST -> {
        delayed.add(proposal);
        yield new Result.Unknown();
      }
      case NO_LEADER -> new Result.Refused(LogError.NO_LEADER, "");
      case FULL_DISK -> new Result.Refused(StoreError.DISK_SPACE_LOW, "");
      case ROTATION -> {
        run.log.commitElsewhere(
            run.replica.generator().rotate(Purpose.STORAGE, run.replica.state()));
        yield run.log.commit(proposal);
      }
    };
  }
}
