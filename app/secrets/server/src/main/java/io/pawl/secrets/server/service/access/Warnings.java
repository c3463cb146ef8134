// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import com.google.common.base.Ascii;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.token.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the ways in which a successful request has less effect than its sender expects. */
public final class Warnings {
  private final List<String> messages = new ArrayList<>();

  /** A result, and the warnings of the request that produced it. */
  public record Warned<T>(T value, List<String> warnings) {}

  Warnings ifPresent(Optional<String> message) {
    message.ifPresent(messages::add);
    return this;
  }

  /** Warns if a principal's new token permits nothing. */
  Warnings ifDenied(NamedPrincipal owner, State state) {
    if (PolicyTable.isSuspended(state, owner.name())) {
      messages.add(
          "The %s is denied, so the token permits nothing until `pawl readmit %s`."
              .formatted(owner, ShellWords.quote(owner.qualifiedName())));
    }
    return this;
  }

  /** Warns of each policy that does not exist, and therefore neither grants nor denies anything. */
  public Warnings ifUnknown(Set<PolicyName> policies, State state) {
    policies.stream()
        .filter(name -> !PolicyTable.exists(state, name))
        .sorted()
        .map(
            name ->
                "Policy \"%s\" does not exist. Check its spelling, or create it."
                    .formatted(name.value()))
        .forEach(messages::add);
    return this;
  }

  /** Warns if a token starts with less than the requested period or, without one, the TTL. */
  public Warnings ifCapped(long ttl, long period, Lifetime granted) {
    return period > 0
        ? ifCapped("period", period, granted.ttl())
        : ifCapped("TTL", ttl, granted.ttl());
  }

  /** Warns if a duration, in milliseconds, has been shortened. */
  public Warnings ifCapped(String name, long requested, long granted) {
    if (requested > granted) {
      messages.add(
          "The %s of %s exceeds the effective maximum TTL, and is capped at %s. See max_lease_ttl of the login method, and the maximum of the role or the token."
              .formatted(name, format(requested), format(granted)));
    }
    return this;
  }

  /** Formats a duration as Vault's API accepts it, such as {@code 1h30m}. */
  private static String format(long millis) {
    return Ascii.toLowerCase(Duration.ofMillis(millis).toString().substring("PT".length()));
  }

  public List<String> toList() {
    return List.copyOf(messages);
  }
}
