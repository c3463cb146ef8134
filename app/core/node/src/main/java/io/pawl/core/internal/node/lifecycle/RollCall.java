// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Makes sure before a recovery that the other nodes are gone, and not merely slow or restarting.
/// It keeps asking until every address has responded, or the time is up.
public final class RollCall {
  private RollCall() {}

  /// What a roll call learns from one address.
  public sealed interface Response {}

  /// The node has a member, of this cluster or another, and no reason to refuse the recovery.
  public record Present(MemberStatus status) implements Response {}

  /// The node has no data.
  public record Empty() implements Response {}

  /// The state of the node is unknown.
  ///
  /// @param isRunning whether the node has shown that it runs, as by refusing this node's
  ///   certificate
  public record Unknown(String reason, boolean isRunning) implements Response {}

  /// The nodes and the time, as the recovering node sees them. The methods block.
  public interface Network {
    /// Asks every known address once.
    ///
    /// @throws Fault `RECOVERY_REFUSED` if any member has a quorum, or can elect a leader
    Map<String, Response> ask();

    /// Like [#ask], but does not wait for a slow node, so that all responses are recent.
    Map<String, Response> askBriefly();

    /// Reports the progress, and pauses. Returns false instead if the time is up.
    boolean waitFor(String unknownNodes);
  }

  /// Returns the last response from each address. One that is still [Unknown] counts as gone.
  ///
  /// @throws Fault `RECOVERY_REFUSED` if the cluster may still be serving
  public static Map<String, Response> take(Network network) {
    Map<String, Response> responses = new TreeMap<>();
    BiConsumer<String, Response> collect =
        (address, response) -> responses.merge(address, response, RollCall::update);
    String unknown;
    do {
      network.ask().forEach(collect);
      unknown = describe(responses, _ -> true);
    } while (!unknown.isEmpty() && network.waitFor(unknown));

    if (!unknown.isEmpty()) {
      // A node may have returned while the last round was waiting for another.
      network.askBriefly().forEach(collect);
    }

    String running = describe(responses, Unknown::isRunning);
    if (!running.isEmpty()) {
      throw ClusterError.RECOVERY_REFUSED.fault(
          "These nodes are running, but do not report their state: %s. Check their logs, and fix or stop them. If another service now has such an address, block this node's connections to it.",
          running);
    }
    return responses;
  }

  /// A node that has responded does not count as gone because it misses a later request.
  private static Response update(Response earlier, Response later) {
    return later instanceof Unknown unknown && !unknown.isRunning() ? earlier : later;
  }

  /// Returns the statuses among some responses.
  public static List<MemberStatus> statuses(Map<String, Response> responses) {
    return responses.values().stream()
        .flatMap(
            it -> it instanceof Present(MemberStatus status) ? Stream.of(status) : Stream.empty())
        .toList();
  }

  /// Lists the [Unknown] nodes that pass a filter. The result is empty if there are none.
  private static String describe(Map<String, Response> responses, Predicate<Unknown> filter) {
    StringJoiner nodes = new StringJoiner(", ");
    responses.forEach((address, response) -> {
      if (response instanceof Unknown unknown && filter.test(unknown)) {
        nodes.add("%s (%s)".formatted(address, unknown.reason()));
      }
    });
    return nodes.toString();
  }
}
