// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants a bug in each mechanism of the store, which the property of that mechanism must catch.
@Tag("faults")
final class PageControlsTest {
  private static final int SAMPLES = 300;

  @TempDir Path directory;

  @Test
  void a_view_that_pins_nothing_loses_its_state() throws Exception {
    Patch.of("PageStore", "garbage.pin(version.tree());", "")
        .and(Patch.of("PageStore", "garbage.unpin(version.tree());", ""))
        .assertCaught(Model.class, "The state of an open view must not change.", directory);
  }

  @Test
  void a_checkpoint_in_the_middle_of_a_flush_is_no_whole_state() throws Exception {
    Patch.of("PageStore", "rest.isEmpty() && isComplete", "isComplete")
        .and(
            Patch.of(
                "PageStore",
                "garbage.add(replaced);",
                "garbage.add(replaced); garbage.pin(after); garbage.unpin(checkpoint); checkpoint = after;"))
        .assertCaught(Model.class, "A crash must leave a whole state", directory);
  }

  @Test
  void a_start_that_ignores_an_unfinished_flush_leaks_its_pages() throws Exception {
    Patch.of("PageStore", "store.garbage.recover(checkpoint);", "")
        .assertCaught(Model.class, "once every row is removed", directory);
  }

  @Test
  void without_the_comparison_of_tags_a_stale_page_is_accepted() throws Exception {
    Patch.of("Pager", "!PageRef.to(ref.id(), ciphertext).equals(ref)", "false")
        .assertCaught(StalePages.class, "The tampering must be detected", directory);
  }

  @Test
  void a_switch_before_the_sync_loses_rows_in_a_crash() throws Exception {
    Patch.of(
            "PageStore",
            "isComplete = true;\n    });\n    syncCheckpoint();",
            "isComplete = true; });")
        .assertCaught(Crashes.class, "A crash must leave a whole state", directory);
  }

  @Test
  void a_nonce_that_ignores_the_plaintext_repeats_a_keystream() throws Exception {
    Patch.of(
            "PageCipher",
            "byte[] encrypt(Bytes name, byte[] plaintext) {",
            """
            byte[] encrypt(Bytes name, byte[] plaintext) {
              byte[] ciphertext = encryptProperly(name, new byte[plaintext.length]);
              for (int i = 0; i < plaintext.length; i++) {
                ciphertext[TAG_BYTES + i] ^= plaintext[i];
              }
              return ciphertext;
            }

            byte[] encryptProperly(Bytes name, byte[] plaintext) {
            """)
        .assertCaught(Keystreams.class, "have in common", directory);
  }

  private static final class Model implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      PageStoreProperties property = new PageStoreProperties();
      return property
          .steps()
          .sampleStream()
          .limit(SAMPLES)
          .map(steps ->
              () ->
                  property.the_store_and_its_views_behave_like_a_sorted_map_and_its_copies(steps));
    }
  }

  private static final class StalePages implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return trials(seed ->
          new PageTamperingProperties()
              .no_read_returns_or_omits_a_row_wrongly_and_a_scrub_finds_the_change(
                  PageTamperingProperties.Attack.STALE, seed));
    }
  }

  private static final class Crashes implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return trials(seed ->
          new GenerationProperties()
              .a_crash_at_any_point_leaves_a_whole_state(
                  GenerationProperties.Replacement.REWRITE, seed));
    }
  }

  private static final class Keystreams implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return trials(
          new PageCipherProperties()::two_pages_share_no_keystream_even_without_randomness);
    }
  }

  private static Stream<Runnable> trials(IntConsumer property) {
    return IntStream.range(0, SAMPLES).mapToObj(seed -> () -> property.accept(seed));
  }
}
