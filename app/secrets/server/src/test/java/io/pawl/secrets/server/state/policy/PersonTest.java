// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of people's principals. */
class PersonTest {
  private static final String METHOD = "auth/corp/oidc/";

  @Test
  void a_plain_subject_stays_readable() {
    assertThat(Person.principal(METHOD, "github|42")).isEqualTo("auth/corp/oidc/sub:github|42");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/b", "two words", "line\nbreak", "dána"})
  void an_unusual_subject_is_replaced_with_its_digest(String subject) {
    String principal = Person.principal(METHOD, subject);

    assertThat(principal).matches("auth/corp/oidc/sha256:[0-9a-f]{64}");
    assertThat(Person.canonical(METHOD + "sub:" + subject)).isEqualTo(principal);
    assertThat(Person.canonical(principal)).isEqualTo(principal);
    assertThat(Person.methodOf(principal)).contains(METHOD);
  }

  /** Java encodes every unpaired surrogate as a question mark, so two would share a principal. */
  @Test
  void a_subject_must_be_well_formed() {
    assertThatIllegalArgumentException().isThrownBy(() -> Person.principal(METHOD, "\ud800"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"billing", "auth/approle/billing", "sub:a/b"})
  void other_principals_are_not_people(String principal) {
    assertThat(Person.methodOf(principal)).isEmpty();
    assertThat(Person.canonical(principal)).isEqualTo(principal);
  }

  @ParameterizedTest
  @CsvSource({"auth/oidc/, oidc-", "auth/corp/oidc/sub:42, corp-oidc-"})
  void display_names_start_with_the_path_of_the_method(String path, String prefix) {
    assertThat(Person.displayPrefix(path)).isEqualTo(prefix);
  }
}
