// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A state machine that consists of one small slice, and none of Pawl's own. */
class CatalogTest {
  private static final Bytes TOTAL = Bytes.utf8("!total");
  private static final RefusalCode TOO_HIGH = refusal(200);
  private static final Counter COUNTER = new Counter(Add.OPCODE, TOTAL, TOO_HIGH);

  private final Catalog catalog = new Catalog(List.of(COUNTER));

  /** Writes before it checks, so a refusal must undo the write. */
  private record Add(int amount) implements Command {
    static final int OPCODE = 0x80;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      tx.add(TOTAL, amount);
      return tx.counter(TOTAL) > 100 ? Refusal.of(TOO_HIGH, tx.counter(TOTAL)) : tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).u8(amount);
    }
  }

  private record Counter(int opcode, Bytes prefix, RefusalCode refusal) implements Slice {
    @Override
    public void declare(Schema schema) {
      schema.command(opcode, in -> new Add(in.u8("amount")));
      schema.tables(List.of(TableSpec.ofNumbers(prefix)));
      schema.refusals(refusal);
    }
  }

  @Property
  void each_command_takes_effect_once_or_not_at_all(
      @ForAll @Size(max = 10) List<@IntRange(max = 60) Integer> amounts) {
    StateMachine machine = new StateMachine(catalog.state(OrderedBytes.EMPTY));
    long total = 0;
    for (int amount : amounts) {
      Proposal sent =
          new Proposal(new RequestId(0, 0, machine.state().revision()), new Add(amount));
      Proposal received = catalog.decodeEntry(Proposal.encode(List.of(sent))).orElseThrow().get(0);
      boolean fits = total + amount <= 100;
      total += fits ? amount : 0;

      Result result = machine.apply(received);

      assertThat(result).isInstanceOf(fits ? Result.Done.class : Result.Refused.class);
      assertThat(machine.apply(received)).as("a retry").isEqualTo(result);
      assertThat(machine.state().counter(TOTAL)).isEqualTo(total);
    }
  }

  @Test
  void a_dry_run_reports_writes_without_making_them() {
    State state = catalog.state(OrderedBytes.EMPTY);

    assertThat(StateMachine.dryRun(state, new Add(7)).writes())
        .isEqualTo(Map.of(TOTAL, Optional.of(Rows.u64(7))));
    assertThat(StateMachine.dryRun(state, new Add(101)).writes()).isEmpty();
    assertThat(StateMachine.dryRun(state, new Add(7)).result()).isEqualTo(new Result.Done(1, 0));
    assertThat(state.counter(TOTAL)).isZero();
  }

  @Test
  void a_refusal_that_no_slice_lists_fails_at_its_first_use() {
    Catalog forgetful = new Catalog(List.of(new Counter(Add.OPCODE, TOTAL, refusal(201))));
    StateMachine machine = new StateMachine(forgetful.state(OrderedBytes.EMPTY));

    assertThatThrownBy(() -> machine.apply(new Proposal(new RequestId(0, 0, 0), new Add(101))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Unknown refusal code 200");
  }

  @Test
  void an_undeclared_refusal_is_not_mistaken_for_another_with_its_code() {
    RefusalCode other =
        () -> new RefusalCode.Format(TOO_HIGH.format().layout(), CoreError.KEY_CONFLICT, "");
    Catalog forgetful = new Catalog(List.of(new Counter(Add.OPCODE, TOTAL, other)));
    StateMachine machine = new StateMachine(forgetful.state(OrderedBytes.EMPTY));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> machine.apply(new Proposal(new RequestId(0, 0, 0), new Add(101))))
        .withMessageContaining("Declare it in a slice");
  }

  @Test
  void a_command_of_a_missing_slice_cannot_be_decoded() {
    assertThatThrownBy(
            () -> new Catalog(List.of()).decodeCommand(new Add(1).encode()).orElseThrow())
        .hasMessageStartingWith("ENTRY_OPCODE_UNKNOWN");
  }

  @Test
  void a_row_belongs_to_the_table_with_its_prefix() {
    assertThat(catalog.slices().tableOf(Bytes.utf8("!total|a")).map(TableSpec::name))
        .contains("!total");
    assertThat(catalog.slices().tableOf(Bytes.utf8("!result|a")).map(TableSpec::name))
        .contains("!result");
    assertThat(catalog.slices().tableOf(Bytes.utf8("!tota"))).isEmpty();
    assertThat(catalog.slices().tableOf(Bytes.EMPTY)).isEmpty();
  }

  @Test
  void a_slice_can_reject_its_catalog() {
    Slice demanding =
        new EmptySlice() {
          @Override
          public void declare(Schema schema) {
            checkArgument(
                !schema.slices().implementing(Counter.class).isEmpty(), "Needs a counter.");
          }
        };

    assertThatNoException().isThrownBy(() -> new Catalog(List.of(demanding, COUNTER)));
    assertThatIllegalArgumentException().isThrownBy(() -> new Catalog(List.of(demanding)));
  }

  @Test
  void only_tables_that_say_so_have_secret_keys() {
    Bytes secret = Bytes.utf8("!secret|");
    Slice slice =
        new EmptySlice() {
          @Override
          public void declare(Schema schema) {
            schema.tables(
                List.of(TableSpec.index(secret).withSecretKeys(), TableSpec.index(TOTAL)));
          }
        };

    assertThat(new Catalog(List.of(slice)).tablesWithSecretKeys()).containsExactly(secret);
  }

  @ParameterizedTest
  @CsvSource({
    "128, !other, 201, Opcode 128",
    "9, !other, 201, Opcode 9",
    "129, !other, 200, Refusal code 200",
    "129, !total, 201, Table !total",
    "129, !account, 201, Table !account must sort after",
    "129, !to, 201, Table !to",
    "129, !totals, 201, Table !totals",
    "129, !result|x, 201, Table !result"
  })
  void two_slices_cannot_claim_the_same_thing(int opcode, String prefix, int code, String error) {
    Slice rival = new Counter(opcode, Bytes.utf8(prefix), refusal(code));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Catalog(List.of(COUNTER, rival)))
        .withMessageStartingWith(error);
  }

  private static RefusalCode refusal(int code) {
    return () ->
        new RefusalCode.Format(
            RefusalCode.code(code).withNumbers("total"),
            CoreError.INPUT_MALFORMED,
            "{total} is too high.");
  }
}
