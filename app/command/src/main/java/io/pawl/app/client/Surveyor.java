// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.util.concurrent.Futures;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Sends a query to many nodes in parallel. Closing it abandons those that have not responded.
final class Surveyor implements AutoCloseable {
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("pawl-survey-", 0).daemon().factory());

  private final Connection connection;
  private final Duration gracePeriod;

  /// Has no connect timeout, so that a node with a slow TLS handshake is not mistaken for a dead
  /// one.
  private final HttpClient http;

  /// @param gracePeriod how long to wait for further nodes after each one that lists its members,
  ///   and for a quorum
  Surveyor(Connection connection, Duration gracePeriod) {
    this.connection = connection;
    this.gracePeriod = gracePeriod;
    this.http = connection.httpClientBuilder().build();
  }

  /// Asks the client's addresses, and those of all members that the responses list, once each.
  ClusterSurvey survey() {
    CompletionService<NodeResponse> pending = new ExecutorCompletionService<>(threads);
    // An address counts as timed out until its response replaces that placeholder.
    Map<URI, NodeResponse> responses = new LinkedHashMap<>();
    Consumer<URI> askOnce =
        url -> {
          if (responses.putIfAbsent(url, timedOut(url)) == null) {
            pending.submit(() -> askForMembers(url));
          }
        };
    connection.members().forEach(askOnce);
    long deadline = System.nanoTime() + connection.timeout().toNanos();
    // The map grows in this loop, as the responses reveal further members.
    for (int received = 0; received < responses.size(); received++) {
      Optional<NodeResponse> next = next(pending, deadline);
      if (next.isEmpty()) {
        break;
      }
      NodeResponse response = next.get();
      responses.put(response.url(), response);
      if (response.listsMembers()) {
        response.memberUrls().filter(connection::allows).forEach(askOnce);
        deadline = System.nanoTime() + gracePeriod.toNanos();
      }
    }
    return new ClusterSurvey(List.copyOf(responses.values()));
  }

  private static NodeResponse timedOut(URI url) {
    return NodeResponse.failed(
        url, Failures.of(url, new HttpTimeoutException("request timed out"), /* isRead= */ true));
  }

  private NodeResponse askForMembers(URI url) {
    try {
      return NodeResponse.of(url, get(url, "/v1/members"));
    } catch (Fault failure) {
      return NodeResponse.failed(url, failure);
    }
  }

  /// Whether any of these nodes completes a linearizable read within the grace period.
  boolean anyHasQuorum(List<URI> urls) {
    CompletionService<Boolean> pending = new ExecutorCompletionService<>(threads);
    for (URI url : urls) {
      pending.submit(() -> hasQuorum(url));
    }
    long deadline = System.nanoTime() + gracePeriod.toNanos();
    return Stream.generate(() -> next(pending, deadline))
        .limit(urls.size())
        .anyMatch(result -> result.orElse(false));
  }

  private boolean hasQuorum(URI url) {
    try {
      return get(url, "/v1/revision").statusCode() == 200;
    } catch (Fault unreachable) {
      return false;
    }
  }

  private HttpResponse<byte[]> get(URI url, String target) {
    try {
      return Responses.requireFromNode(
          http.send(Call.get(target).toRequest(url).build(), BodyHandlers.ofByteArray()));
    } catch (IOException e) {
      throw Failures.ofFirstContact(url, e, /* isRead= */ true);
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    }
  }

  /// Returns the next result, or empty if none arrives before the deadline.
  private static <T> Optional<T> next(CompletionService<T> pending, long deadline) {
    try {
      return Optional.ofNullable(pending.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS))
          .map(Futures::getUnchecked);
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
