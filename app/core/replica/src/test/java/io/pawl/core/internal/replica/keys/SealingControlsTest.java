// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants a bug in each defense of a sealed commit, which the test of that defense must catch.
@Tag("faults")
@SuppressWarnings("JUnitMethodInvoked") // A control runs another test on a planted bug.
final class SealingControlsTest {
  private static final int SAMPLES = 200;

  @TempDir Path directory;

  @Test
  void a_reused_epoch_repeats_a_nonce() throws Exception {
    CoreBugs.REUSED_EPOCH.assertCaught(Nonces.class, "have the nonce of", directory);
  }

  @Test
  void an_unauthenticated_request_id_admits_a_forgery() throws Exception {
    Patch.of("SealedCommand", "id.writeTo(new ByteWriter()).toBytes().toArray()", "new byte[0]")
        .assertCaught(Forgeries.class, "The forgery must be refused.", directory);
  }

  @Test
  void without_a_second_check_an_entry_has_a_commit_under_another_key() throws Exception {
    Patch.of("RaftCipher", "otherKeyThan(key, proposal).isPresent()", "false")
        .assertCaught(RotationInFlight.class, "Expecting code to raise a throwable", directory);
  }

  @Test
  void a_member_that_unwraps_only_the_raft_key_depends_on_the_kek() throws Exception {
    Patch.of("RaftCipher", "first.addedStorageKey().ifPresent(keys::load);", "")
        .assertCaught(KekOutage.class, "KEK_UNAVAILABLE", directory);
  }

  private static final class Nonces implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      NoncesProperties property = new NoncesProperties();
      return trials(property.steps(), property::no_two_commits_share_a_nonce);
    }
  }

  private static final class Forgeries implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      ForgedCommitsProperties property = new ForgedCommitsProperties();
      return trials(property.forgeries(), property::no_forged_commit_is_admitted);
    }
  }

  private static final class RotationInFlight implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return Stream.of(
          new SealedCommitsTest()
              ::a_batch_is_refused_if_the_key_was_rotated_while_its_commit_was_queued);
    }
  }

  private static final class KekOutage implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      // The snapshot fails before its file is created, so this directory need not exist.
      Path nowhere = Path.of("nowhere");
      return Stream.of(() ->
          new SealedCommitsTest()
              .a_member_that_has_verified_its_first_entry_no_longer_needs_the_kek(nowhere));
    }
  }

  private static <T> Stream<Runnable> trials(Arbitrary<T> inputs, Consumer<T> property) {
    return inputs.sampleStream().limit(SAMPLES).map(input -> () -> property.accept(input));
  }
}
