// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.collect.Streams;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What adding or removing a grant does to one credential. Only the most specific rule for a path
 * counts, so a narrow grant can hide a wider rule that permits more.
 */
record GrantEffect(Grant grant, boolean hasOwnPolicy, Acl before, Acl after) {
  /** A request that stands for all those which the same rules match. */
  private record Probe(String path, Capability capability) {
    boolean isPermittedBy(Acl acl) {
      return decidedBy(acl).filter(match -> match.grants(capability)).isPresent();
    }

    Optional<Acl.Match> decidedBy(Acl acl) {
      return acl.matches(path, capability).findFirst();
    }
  }

  /** A rule that permitted something under the prefix that is now denied. */
  Optional<Acl.Match> lost() {
    return permittedOnlyBy(before, after);
  }

  /** A rule that permits something under the prefix that used to be denied. */
  Optional<Acl.Match> gained() {
    return permittedOnlyBy(after, before);
  }

  private Optional<Acl.Match> permittedOnlyBy(Acl one, Acl other) {
    return deciding(
            one, grant.widest(), probe -> probe.isPermittedBy(one) && !probe.isPermittedBy(other))
        .findFirst();
  }

  /** The rules that deny a part of the grant afterward. None if the credential does not get it. */
  Stream<Acl.Match> overriding() {
    return hasOwnPolicy
        ? deciding(after, grant, probe -> !probe.isPermittedBy(after))
        : Stream.empty();
  }

  /** The deny rules that match a part of the grant, but do not count because it outranks them. */
  Stream<Acl.Match> outrankedDenyRules() {
    if (!hasOwnPolicy) {
      return Stream.empty();
    }
    return grant.rules().stream()
        .flatMap(rule -> probes(rule).filter(probe -> isPermittedThrough(rule, probe)))
        .flatMap(probe -> after.matches(probe.path(), probe.capability()))
        .filter(match -> match.rule().capabilities().contains(Capability.DENY));
  }

  private boolean isPermittedThrough(Rule rule, Probe probe) {
    return probe
        .decidedBy(after)
        .filter(match -> match.rule().pattern().equals(rule.pattern()))
        .filter(match -> match.grants(probe.capability()))
        .isPresent();
  }

  /** The rules that permit anything under the prefix afterward. */
  Stream<Acl.Match> permitting() {
    return deciding(after, grant.widest(), probe -> probe.isPermittedBy(after));
  }

  private Stream<Acl.Match> deciding(Acl acl, Grant scope, Predicate<Probe> filter) {
    return scope.rules().stream()
        .flatMap(this::probes)
        .filter(filter)
        .flatMap(probe -> probe.decidedBy(acl).stream())
        .distinct();
  }

  /** Probes each of a rule's capabilities, wherever its pattern overlaps another. */
  private Stream<Probe> probes(Rule rule) {
    String pattern = rule.pattern().text();
    String prefix = pattern.substring(0, pattern.length() - 1);
    Stream<String> overlaps =
        Streams.concat(Stream.of(rule.pattern()), before.patterns(), after.patterns())
            .flatMap(other -> other.exampleStartingWith(prefix).stream());
    return Stream.concat(overlaps, Stream.of(prefix))
        .distinct()
        .flatMap(
            path ->
                rule.capabilities().stream()
                    .flatMap(capability -> probe(path, capability).stream()));
  }

  /** Only a listing has a path that ends with a slash. */
  private static Optional<Probe> probe(String path, Capability capability) {
    boolean isDirectory = path.endsWith("/");
    if (capability == Capability.LIST) {
      return Optional.of(new Probe(isDirectory ? path : path + "/", capability));
    }
    return isDirectory ? Optional.empty() : Optional.of(new Probe(path, capability));
  }
}
