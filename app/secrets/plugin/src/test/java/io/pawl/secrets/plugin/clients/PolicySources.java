// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static java.util.stream.Collectors.joining;
import static net.jqwik.api.Combinators.combine;

import com.google.common.base.Splitter;
import io.pawl.core.internal.protocol.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/**
 * Generates policies in HCL and JSON. Random patterns would rarely match a request, let alone
 * compete for it, so each one is derived from the request's path.
 */
final class PolicySources {
  private PolicySources() {}

  private record Block(String pattern, Set<String> capabilities) {}

  static Arbitrary<String> around(String path) {
    Arbitrary<List<Block>> blocks =
        combine(patterns(path), capabilities()).as(Block::new).list().ofMinSize(1).ofMaxSize(3);
    return Arbitraries.oneOf(blocks.map(PolicySources::hcl), blocks.map(PolicySources::json));
  }

  private static Arbitrary<Set<String>> capabilities() {
    Arbitrary<Set<String>> grants =
        Arbitraries.of("create", "read", "update", "patch", "delete", "list", "sudo")
            .set()
            .ofMaxSize(7)
            .withSizeDistribution(RandomDistribution.uniform());
    return Arbitraries.frequencyOf(
            Tuple.of(8, grants),
            Tuple.of(1, Arbitraries.of(Set.of("deny"), Set.of("deny", "read"))))
        .map(TreeSet::new);
  }

  private static Arbitrary<String> patterns(String path) {
    List<Arbitrary<String>> segments =
        Splitter.on('/')
            .omitEmptyStrings()
            .splitToStream(path)
            .map(it -> Arbitraries.frequency(Tuple.of(20, it), Tuple.of(6, "+"), Tuple.of(1, "x")))
            .toList();
    Arbitrary<String> whole = combine(segments).as(chosen -> String.join("/", chosen));
    Arbitrary<String> suffixed =
        combine(whole, Arbitraries.of("", "", "", "/", "*", "/*", "/+")).as(String::concat);
    Arbitrary<String> truncated =
        combine(whole, Arbitraries.integers().between(0, 12))
            .as((pattern, cut) -> pattern.substring(0, Math.max(0, pattern.length() - cut)) + "*");
    Arbitrary<String> leadingSlash = Arbitraries.frequency(Tuple.of(9, ""), Tuple.of(1, "/"));
    // Both servers reject a policy with +*.
    return combine(leadingSlash, Arbitraries.oneOf(suffixed, truncated))
        .as(String::concat)
        .filter(pattern -> !pattern.contains("+*"));
  }

  private static String hcl(List<Block> blocks) {
    return blocks.stream()
        .map(
            it ->
                "path \"%s\" { capabilities = %s }"
                    .formatted(it.pattern(), Json.write(it.capabilities())))
        .collect(joining("\n"));
  }

  /** An object cannot repeat a key, so repeated patterns need the list form. */
  private static String json(List<Block> blocks) {
    List<String> fields =
        blocks.stream()
            .map(
                it ->
                    "\"%s\": %s"
                        .formatted(
                            it.pattern(), Json.write(Map.of("capabilities", it.capabilities()))))
            .toList();
    return blocks.stream().map(Block::pattern).distinct().count() == blocks.size()
        ? "{\"path\": {%s}}".formatted(String.join(", ", fields))
        : "{\"path\": [{%s}]}".formatted(String.join("}, {", fields));
  }
}
