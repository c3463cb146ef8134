// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class PolicyParserProperties {
  private static final PolicyName NAME = new PolicyName("test");

  private static List<Rule> parse(String source) {
    return PolicyParser.parse(NAME, source).rules();
  }

  /** The patterns are made of what means something to the parser. */
  @Provide
  Arbitrary<List<Rule>> rules() {
    Arbitrary<PathPattern> patterns =
        Arbitraries.of("a", "/", "+/", "*", "\"", "\\", "#", "//", "/*", "*/", "}", " ", "é", "😀")
            .list()
            .ofMaxSize(6)
            .map(parts -> new PathPattern("p" + String.join("", parts)));
    return Combinators.combine(patterns, Arbitraries.of(Capability.class).set())
        .as(Rule::new)
        .list()
        .uniqueElements(Rule::pattern)
        .ofMaxSize(5);
  }

  @Provide
  Arbitrary<String> separators() {
    return Arbitraries.of(" ", "\t", "\r\n", "# \"path\" {\n", "// } \n", "/* \"\n# */")
        .list()
        .ofMaxSize(3)
        .map(parts -> String.join("", parts));
  }

  @Property
  void a_generated_source_parses_to_its_rules(@ForAll("rules") List<Rule> rules) {
    Policy policy = Policy.of(NAME, rules);

    assertThat(PolicyParser.parse(NAME, policy.source())).isEqualTo(policy);
  }

  @Property
  void comments_and_white_space_change_nothing(
      @ForAll("rules") List<Rule> rules, @ForAll("separators") String separator) {
    List<String> tokens = new ArrayList<>();
    for (Rule rule : rules) {
      tokens.addAll(
          List.of("path", Json.write(rule.pattern().text()), "{", "capabilities", "=", "["));
      rule.capabilities().forEach(each -> tokens.addAll(List.of(Json.write(each), ",")));
      tokens.addAll(List.of("]", "}"));
    }

    assertThat(parse(separator + String.join(separator, tokens) + separator)).isEqualTo(rules);
  }

  @Property
  void both_json_forms_mean_the_same_as_hcl(@ForAll("rules") List<Rule> rules) {
    Map<String, Object> object = new LinkedHashMap<>();
    List<Object> list = new ArrayList<>();
    for (Rule rule : rules) {
      Object block = Map.of("capabilities", rule.capabilities());
      object.put(rule.pattern().text(), block);
      list.add(Map.of(rule.pattern().text(), List.of(block)));
    }

    assertThat(parse(Json.write(Map.of("path", object)))).isEqualTo(rules);
    assertThat(parse(Json.write(Map.of("path", list)))).isEqualTo(rules);
  }

  /** A truncated upload must not turn a rule into one that permits more. */
  @Property(tries = 20)
  void a_truncated_source_is_refused_unless_it_ends_between_rules(
      @ForAll("rules") List<Rule> rules) {
    String source = Policy.of(NAME, rules).source();
    for (int end = 0; end < source.length(); end = source.offsetByCodePoints(end, 1)) {
      String start = source.substring(0, end);
      if (start.isEmpty() || start.endsWith("\n") || source.charAt(end) == '\n') {
        assertThat(parse(start)).isEqualTo(rules.subList(0, (int) start.lines().count()));
      } else {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(start));
      }
    }
  }

  @Provide
  Arbitrary<String> restrictions() {
    return Arbitraries.of(
        "allowed_parameters",
        "denied_parameters",
        "required_parameters",
        "min_wrapping_ttl",
        "max_wrapping_ttl",
        "control_group",
        "mfa_methods",
        "subscribe_event_types",
        "capabilites");
  }

  @Property
  void an_unsupported_restriction_is_refused_by_name(@ForAll("restrictions") String name) {
    for (String source :
        List.of(
            "path \"a\" { capabilities = [\"read\"] %s = { \"x\" = [] } }",
            "{\"path\": {\"a\": {\"capabilities\": [\"read\"], \"%s\": {}}}}",
            "path \"a\" { capabilities = [\"%s\"] }",
            "%s \"a\" {}",
            "{\"%s\": {}}")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> parse(source.replace("%s", name)))
          .withMessageContainingAll("does not support", name);
    }
  }

  @Example
  void a_template_or_an_ambiguous_rule_is_refused() {
    Map.of(
            "path \"a/{{identity.entity.id}}\" {}", "templates",
            "path \"a/+*\" {}", "+*",
            "path \"a\" { capabilities = [\"deny\"] capabilities = [\"read\"] }", "set twice")
        .forEach(
            (source, reason) ->
                assertThatIllegalArgumentException()
                    .isThrownBy(() -> parse(source))
                    .withMessageContaining(reason));
  }

  @Example
  void the_older_syntax_is_accepted() {
    assertThat(parse("name = \"x\"\npath \"/a\" { policy = \"read\", comment = \"c\" }"))
        .containsExactly(Rule.of("a", Capability.READ, Capability.LIST));
  }

  @Provide
  Arbitrary<String> floods() {
    return Combinators.combine(
            Arbitraries.of("", "{\"path\":", "path \"a\" { capabilities = [", "path \"", "/*"),
            Arbitraries.of("[", "{", "{\"a\":", "path {", "/*", "/**/", "#\n", " ", "\\\\", "a"))
        .as(
            (start, unit) ->
                start + unit.repeat((Policy.MAX_SOURCE_BYTES - 100) / unit.length()) + "\"]");
  }

  @Property
  void deep_nesting_and_long_runs_are_refused_without_exhausting_the_stack(
      @ForAll("floods") String source) {
    assertThatThrownBy(() -> parse(source))
        .isInstanceOfAny(IllegalArgumentException.class, Fault.class);
  }

  @Example
  void the_size_of_a_policy_is_limited() {
    String rule = "path \"a\" {}\n";

    assertThat(parse(rule.repeat(Policy.MAX_RULES))).hasSize(Policy.MAX_RULES);
    for (String source :
        List.of(
            rule.repeat(Policy.MAX_RULES + 1),
            " ".repeat(Policy.MAX_SOURCE_BYTES + 1),
            "path \"%s\" {}".formatted("a".repeat(PathPattern.MAX_BYTES + 1)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> parse(source))
          .withMessageContaining("must not exceed");
    }
  }
}
