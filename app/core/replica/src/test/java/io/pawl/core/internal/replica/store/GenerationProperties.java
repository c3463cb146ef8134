// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.hash.Hashing;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/// Interrupts the replacement of a store at any operation on its files.
final class GenerationProperties {
  enum Replacement {
    REWRITE,
    INSTALLATION
  }

  @Property(tries = 50)
  void a_crash_at_any_point_leaves_a_whole_state(
      @ForAll Replacement replacement, @ForAll long seed) {
    ModelStore model = new ModelStore().filled();
    int crashAt = pickOperation(replacement, seed);
    AtomicInteger operations = new AtomicInteger();
    model.disk.beforeOperation =
        operation -> {
          if (operations.incrementAndGet() > crashAt) {
            throw StoreError.STORE_CLOSED.fault("The power is off.");
          }
        };

    var _ = catchThrowableOfType(Fault.class, () -> replace(model, replacement, seed));

    model.crash(new Random(seed));
  }

  @Property(tries = 50)
  void a_rewrite_that_fails_once_can_be_repeated_unless_the_store_must_be_opened_again(
      @ForAll long seed) {
    ModelStore model = new ModelStore().filled();
    int failAt = pickOperation(Replacement.REWRITE, seed);
    AtomicInteger operations = new AtomicInteger();
    model.disk.beforeOperation =
        operation -> {
          if (operations.getAndIncrement() == failAt) {
            throw StoreError.STORE_UNAVAILABLE.fault("Injected.");
          }
        };

    var _ = catchThrowableOfType(Fault.class, () -> replace(model, Replacement.REWRITE, seed));
    model.disk.beforeOperation = operation -> {};
    if (!model.failures.isEmpty()) {
      // A store that has failed cannot flush when it is closed, so its log would be replayed.
      model.crash(new Random(seed));
    }
    model.store.rewriteIfOutdated(ModelStore.UNPACED);

    assertThat(model.store.isOutdated()).isFalse();
    assertThat(model.disk.generations()).isOne();
    model.restart();
    assertThat(TestStates.rows(model.store)).isEqualTo(model.rows());
  }

  /// Counts the operations in a rehearsal. The last few switch generations, so they are favored.
  private static int pickOperation(Replacement replacement, long seed) {
    ModelStore rehearsal = new ModelStore().filled();
    AtomicInteger operations = new AtomicInteger();
    rehearsal.disk.beforeOperation = operation -> operations.incrementAndGet();
    replace(rehearsal, replacement, seed);
    Random random = new Random(Hashing.murmur3_128().hashLong(seed).asLong());
    return operations.get() - random.nextInt(random.nextBoolean() ? 8 : operations.get());
  }

  private static void replace(ModelStore model, Replacement replacement, long seed) {
    Random random = new Random(seed);
    if (replacement == Replacement.INSTALLATION) {
      model.install(random);
      return;
    }
    model.changeRing();
    model.store.rewriteIfOutdated(
        ModelStore.pacer(() -> {
          model.commit(ModelStore.randomChanges(random));
          if (random.nextInt(4) == 0) {
            model.sync();
          }
        }));
  }
}
