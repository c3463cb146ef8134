// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.operator.HttpTransport;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.api.SecretPath;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.client.PawlClient.Event;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the change stream for a prefix. If the connection is lost, it resumes on another member
 * without missing or duplicating an event.
 */
final class Watch implements AutoCloseable {
  private static final long RECONNECT_DELAY_MILLIS = 100;

  private final HttpTransport transport;
  private final SecretPath prefix;

  /** All events before this revision have been delivered. */
  private long revision;

  /** The names already delivered for that revision. A transaction can change several values. */
  private final Set<String> delivered = new HashSet<>();

  /** The current response, or null while disconnected. */
  private volatile @Nullable LineReader lines;

  /** The status of the response before the current one. */
  private int previousStatus;

  private volatile boolean closed;

  Watch(HttpTransport transport, SecretPath prefix, long after) {
    this.transport = transport;
    this.prefix = prefix;
    this.revision = after + 1;
  }

  /** Blocks until the next event. Returns null once the watch is closed. */
  @Nullable Event next() {
    try {
      while (!closed) {
        LineReader current = lines;
        if (current == null) {
          current = new LineReader(revision - 1);
          lines = current;
        } else {
          String line = current.next();
          if (line.equals(LineReader.END) || isRetryable(current.status)) {
            previousStatus = current.status;
            current.close();
            lines = null;
            Thread.sleep(RECONNECT_DELAY_MILLIS);
          } else {
            Event event = event(line.getBytes(StandardCharsets.UTF_8), current.status);
            if (event != null) {
              return event;
            }
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close();
    return null;
  }

  /** Whether to reconnect. A rejected token causes a new login, but not twice in a row. */
  private boolean isRetryable(int status) {
    return HttpTransport.RETRYABLE.contains(status)
        || (transport.needsNewLogin(status) && status != previousStatus);
  }

  private @Nullable Event event(byte[] json, int status) {
    if (status != 200) {
      Fault refusal = Problems.fromDocument(Json.readResponse(json, Problem.class));
      throw KvMountTable.withHint(refusal, transport, prefix);
    }
    ValueApi.ChangeEvent line = Json.readResponse(json, ValueApi.ChangeEvent.class);
    if (line.revision() > revision) {
      revision = line.revision();
      delivered.clear();
    }
    return line.revision() == revision
            && line.name().isPresent()
            && delivered.add(line.name().get())
        ? new Event(
            line.revision(),
            prefix.root() + line.name().get(),
            line.version().orElse(0L),
            line.change().orElse("").equals("deleted"))
        : null;
  }

  /** May be called while another thread is blocked in {@link #next}. */
  @Override
  public void close() {
    closed = true;
    LineReader current = lines;
    if (current != null) {
      current.close();
    }
  }

  /** The lines of one response. Applies backpressure by requesting one line at a time. */
  private final class LineReader
      implements BodyHandler<Void>, Flow.Subscriber<String>, AutoCloseable {
    /** Marks the end of the response. */
    static final String END = "";

    /** A healthy member sends a heartbeat every second. */
    private static final long IDLE_TIMEOUT_SECONDS = 20;

    /**
     * Reconnecting refreshes the member list, so that a watch survives the replacement of all of
     * its original endpoints.
     */
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final long openedAt = System.nanoTime();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<?> response;
    private volatile int status;
    private volatile Flow.@Nullable Subscription subscription;

    LineReader(long after) {
      response =
          transport.openStream(Calls.prefixTarget("/v1/changes", prefix) + "&after=" + after, this);
      // Signal the end only on failure. After a success, there may still be lines to request.
      var unused =
          response.whenComplete(
              (end, failure) -> {
                if (failure != null) {
                  received.add(END);
                }
              });
    }

    String next() throws InterruptedException {
      String line = received.poll(IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      Flow.Subscription upstream = subscription;
      if (upstream != null) {
        upstream.request(1);
      }
      return line == null || System.nanoTime() - openedAt > MAX_AGE_NANOS ? END : line;
    }

    @Override
    public BodySubscriber<Void> apply(ResponseInfo info) {
      status = info.statusCode();
      if (!transport.updateEndpoints(info.headers())) {
        received.add(END);
      }
      return BodySubscribers.fromLineSubscriber(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription upstream) {
      subscription = upstream;
      upstream.request(1);
    }

    @Override
    public void onNext(String line) {
      received.add(line);
    }

    /** Nothing to do: the response future fails as well, which enqueues {@link #END}. */
    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {
      received.add(END);
    }

    @Override
    public void close() {
      response.cancel(true);
    }
  }
}
