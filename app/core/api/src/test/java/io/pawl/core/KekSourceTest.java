// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.InMemoryKek;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The providers here are listed in this module's `META-INF/services`.
public final class KekSourceTest {
  @TempDir Path directory;

  /// Opens `seeded:NUMBER`.
  public static class Seeded implements Kek.Provider {
    @Override
    public String scheme() {
      return "seeded";
    }

    @Override
    public Kek open(String locator) {
      return new InMemoryKek(Integer.parseInt(locator.substring(scheme().length() + 1)));
    }
  }

  /// Shares its scheme with [SecondTwin].
  public static class FirstTwin extends Seeded {
    @Override
    public String scheme() {
      return "twin";
    }
  }

  public static final class SecondTwin extends FirstTwin {}

  public static final class Usurper extends Seeded {
    @Override
    public String scheme() {
      return "pkcs11";
    }
  }

  public static final class ReturnsNull implements Kek.Provider {
    @Override
    public String scheme() {
      return "null";
    }

    @Override
    @SuppressWarnings("NullAway") // That is the mistake under test.
    public Kek open(String locator) {
      return null;
    }
  }

  @Test
  void a_generated_kek_is_found_by_its_path_and_is_never_overwritten() {
    Path file = directory.resolve("kek");
    List<String> generated = idsOf(KekSource.generate(file));

    assertThatThrownBy(() -> KekSource.generate(file)).hasMessageStartingWith("KEK_EXISTS");

    assertThat(idsOf(KekSource.file(file))).isEqualTo(generated);
    assertThat(idsOf(KekSource.parse(file.toString()))).isEqualTo(generated);
  }

  @Test
  void a_key_in_place_of_a_path_is_refused_and_not_quoted() {
    String key = "db35".repeat(16);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> idsOf(KekSource.file(Path.of(key))))
        .withMessageContaining("never the key itself")
        .withMessageNotContaining(key);
  }

  @Test
  void a_provider_opens_the_locators_with_exactly_its_scheme() {
    assertThat(idsOf(KekSource.parse("seeded:7"))).containsExactly(new InMemoryKek(7).id());
    assertThatThrownBy(() -> idsOf(KekSource.parse("seeded7")))
        .hasMessageStartingWith("KEK_UNAVAILABLE");
  }

  @Test
  void a_locator_without_a_provider_is_refused_and_not_quoted() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KekSource.parse("hsm://user:s3cret@host/key"))
        .withMessageContainingAll("'hsm'", "META-INF/services")
        .withMessageNotContaining("s3cret");
    for (String mistyped : List.of("", "my_hsm:s3cret", " https://s3cret", "\"pkcs11:s3cret\"")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> KekSource.parse(mistyped))
          .withMessageNotContaining("s3cret");
    }
  }

  @Test
  void a_provider_cannot_take_over_a_built_in_scheme() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KekSource.parse("pkcs11:7"))
        .withMessageContaining("The KEK's URI");
  }

  @Test
  void a_provider_that_returns_null_is_named() {
    assertThatThrownBy(KekSource.parse("null:7")::open).hasMessageContaining("ReturnsNull");
  }

  /// With three KEKs, two would count as the new one, and a rewrap would skip their keys.
  @Test
  void a_replacement_has_exactly_two_keks() {
    KekSource single = KekSource.parse("seeded:3");
    KekSource both = KekSource.parse("seeded:2").replacing(KekSource.parse("seeded:1"));

    assertThatIllegalArgumentException().isThrownBy(() -> both.replacing(single));
    assertThatIllegalArgumentException().isThrownBy(() -> single.replacing(both));
  }

  @Test
  void two_providers_with_one_scheme_are_refused() {
    assertThatThrownBy(() -> KekSource.parse("twin:7"))
        .hasMessageContainingAll("FirstTwin", "SecondTwin", "Remove all but one");
  }

  @Test
  void a_replacement_has_the_new_kek_first() {
    KekSource both = KekSource.parse("seeded:2").replacing(KekSource.parse("seeded:1"));

    assertThat(idsOf(both)).containsExactly(new InMemoryKek(2).id(), new InMemoryKek(1).id());
  }

  private static List<String> idsOf(KekSource source) {
    try (Kek kek = source.open()) {
      return kek.all().stream().map(Kek::id).toList();
    }
  }
}
