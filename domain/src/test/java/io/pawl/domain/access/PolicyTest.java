// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.writer.NodeName;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyTest {
  private static final Principal BILLING = Principal.client("billing", false);
  private static final Principal OPERATOR = Principal.client("billing", true);
  private static final Principal MEMBER = new Principal("billing", Principal.Kind.MEMBER);

  private static final List<Rule> RULES =
      List.of(new Rule(Level.READ, "shared/"), new Rule(Level.WRITE, "mail/"));
  private static final Grants WITH_RULES = new Grants(false, RULES);
  private static final Grants DENIED_WITH_RULES = new Grants(true, RULES);

  /** A sample of every kind of permission, named from the point of view of {@code billing}. */
  @SuppressWarnings("ImmutableEnumChecker") // Permission is an immutable record.
  private enum Sample {
    PUBLIC(Permission.PUBLIC),
    STATUS(Permission.CLUSTER_STATUS),
    SELF_SERVICE(Permission.SELF_SERVICE),
    ADMINISTER(Permission.OPERATOR),
    DIGEST(Permission.STATE_DIGEST),
    COMPACT(Permission.LOG_COMPACTION),
    JOIN_AS_SELF(Permission.join(new NodeName("billing"))),
    JOIN_AS_OTHER(Permission.join(new NodeName("other"))),
    READ_WRITER(Permission.readWriter(new NodeName("other"))),
    REGISTER_SELF(Permission.registerWriter(new NodeName("billing"))),
    REGISTER_ALIAS(Permission.registerWriter(new NodeName("billing#1"))),
    REGISTER_OTHER(Permission.registerWriter(new NodeName("other"))),
    READ_OWN(Permission.readValues("billing/")),
    WRITE_OWN(Permission.writeValue(new ValueName("billing/db"))),
    READ_SHARED(Permission.readValues("shared/db")),
    WRITE_SHARED(Permission.writeValue(new ValueName("shared/db"))),
    READ_MAIL(Permission.readValues("mail/db")),
    WRITE_MAIL(Permission.writeValue(new ValueName("mail/db"))),
    READ_EVERYTHING(Permission.readValues(""));

    final Permission permission;

    Sample(Permission permission) {
      this.permission = permission;
    }
  }

  private static List<Sample> granted(Principal principal, Grants rules) {
    return Stream.of(Sample.values())
        .filter(sample -> Policy.permits(principal, rules, sample.permission))
        .toList();
  }

  @Test
  void an_anonymous_request_has_only_public_access() {
    assertThat(granted(Principal.ANONYMOUS, WITH_RULES)).containsExactly(Sample.PUBLIC);
  }

  @Test
  void an_unrestricted_request_has_every_permission() {
    assertThat(granted(Principal.UNRESTRICTED, Grants.DENIED)).containsExactly(Sample.values());
  }

  @Test
  void a_member_gets_nothing_from_the_rules_of_a_client_with_the_same_name() {
    assertThat(granted(MEMBER, WITH_RULES))
        .containsExactly(
            Sample.PUBLIC, Sample.STATUS, Sample.DIGEST, Sample.COMPACT, Sample.JOIN_AS_SELF);
  }

  @Test
  void an_operator_has_every_permission_except_those_of_members() {
    assertThat(granted(OPERATOR, Grants.NONE))
        .containsExactlyElementsOf(
            EnumSet.complementOf(
                EnumSet.of(
                    Sample.DIGEST, Sample.COMPACT, Sample.JOIN_AS_SELF, Sample.JOIN_AS_OTHER)));
  }

  @Test
  void a_client_has_its_own_directory_its_own_writers_and_what_its_rules_grant() {
    assertThat(granted(BILLING, WITH_RULES))
        .containsExactly(
            Sample.PUBLIC,
            Sample.STATUS,
            Sample.SELF_SERVICE,
            Sample.READ_WRITER,
            Sample.REGISTER_SELF,
            Sample.REGISTER_ALIAS,
            Sample.READ_OWN,
            Sample.WRITE_OWN,
            Sample.READ_SHARED,
            Sample.READ_MAIL,
            Sample.WRITE_MAIL);
  }

  @Test
  void a_denied_principal_has_only_public_access_even_if_it_is_an_operator() {
    assertThat(granted(BILLING, Grants.DENIED)).containsExactly(Sample.PUBLIC);
    assertThat(granted(OPERATOR, Grants.DENIED)).containsExactly(Sample.PUBLIC);
  }

  @Test
  void rules_added_after_a_denial_restore_neither_implicit_nor_operator_access() {
    assertThat(granted(OPERATOR, DENIED_WITH_RULES))
        .isEqualTo(granted(BILLING, DENIED_WITH_RULES))
        .containsExactly(
            Sample.PUBLIC,
            Sample.STATUS,
            Sample.SELF_SERVICE,
            Sample.READ_WRITER,
            Sample.READ_SHARED,
            Sample.READ_MAIL,
            Sample.WRITE_MAIL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"billing", "billing2/db", "share", "shared", "other/billing/db"})
  void a_prefix_that_merely_resembles_a_granted_one_is_denied(String prefix) {
    assertThat(Policy.permits(BILLING, WITH_RULES, Permission.readValues(prefix))).isFalse();
  }

  /** Its directory would lie inside that of {@code billing}. */
  @Test
  void a_principal_with_a_slash_in_its_name_has_no_directory() {
    Principal worker = Principal.client("billing/worker", false);

    assertThat(Policy.permits(worker, Grants.NONE, Permission.readValues("billing/worker/db")))
        .isFalse();
  }

  @Test
  void only_clients_and_operators_are_subject_to_access_rules() {
    assertThat(List.of(BILLING, OPERATOR)).allMatch(Principal::isClient);
    assertThat(List.of(MEMBER, Principal.ANONYMOUS, Principal.UNRESTRICTED))
        .noneMatch(Principal::isClient);
  }

  @ParameterizedTest
  @CsvSource({
    "DIGEST, not a member",
    "ADMINISTER, not an operator",
    "READ_EVERYTHING, no read access outside",
    "READ_SHARED, `pawl allow billing read shared/`",
    "WRITE_SHARED, `pawl allow billing write shared/`",
  })
  void a_denial_says_what_the_client_lacks(Sample sample, String explanation) {
    assertThat(Policy.explainDenial(BILLING, Grants.NONE, sample.permission)).contains(explanation);
  }

  @Test
  void a_denial_mentions_a_member_certificate_or_a_revocation() {
    assertThat(Policy.explainDenial(MEMBER, Grants.NONE, Permission.OPERATOR))
        .contains("member certificate");
    assertThat(Policy.explainDenial(BILLING, Grants.DENIED, Permission.OPERATOR))
        .contains("`pawl deny`");
  }
}
