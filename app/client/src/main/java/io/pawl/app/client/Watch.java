// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.net.UrlEscapers;
import io.pawl.app.client.PawlClient.Event;
import io.pawl.app.json.Json;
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
  private static final long PAUSE_MILLIS = 100;

  private final Exchange exchange;
  private final String prefix;

  /** All events before this revision have been delivered. */
  private long revision;

  /** The names already delivered for that revision. A transaction can change several values. */
  private final Set<String> delivered = new HashSet<>();

  /** The current response, or null while disconnected. */
  private volatile @Nullable Lines lines;

  private volatile boolean closed;

  Watch(Exchange exchange, String prefix, long after) {
    this.exchange = exchange;
    this.prefix = UrlEscapers.urlFormParameterEscaper().escape(prefix);
    this.revision = after + 1;
  }

  /** Blocks until the next event. Returns null once the watch is closed. */
  @Nullable Event next() {
    try {
      while (!closed) {
        Lines open = lines;
        if (open == null) {
          open = new Lines(exchange, prefix, revision - 1);
          lines = open;
        } else {
          String line = open.next();
          if (line.equals(Lines.END) || Exchange.TEMPORARY.contains(open.status)) {
            open.close();
            lines = null;
            Thread.sleep(PAUSE_MILLIS);
          } else {
            Event event = event(line.getBytes(StandardCharsets.UTF_8), open.status);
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

  private @Nullable Event event(byte[] json, int status) {
    if (status != 200) {
      throw Failures.of(Json.readAnswer(json, Api.Problem.class));
    }
    Api.Line line = Json.readAnswer(json, Api.Line.class);
    if (line.revision() > revision) {
      revision = line.revision();
      delivered.clear();
    }
    return line.name().isPresent() && delivered.add(line.name().get())
        ? new Event(
            line.revision(),
            line.name().get(),
            line.version().orElse(0L),
            line.change().orElse("").equals("deleted"))
        : null;
  }

  /** May be called while another thread is blocked in {@link #next}. */
  @Override
  public void close() {
    closed = true;
    Lines open = lines;
    if (open != null) {
      open.close();
    }
  }

  /** The lines of one response. Applies backpressure by requesting one line at a time. */
  private static final class Lines
      implements BodyHandler<Void>, Flow.Subscriber<String>, AutoCloseable {
    /** Marks the end of the response. */
    static final String END = "";

    /** A healthy member sends a heartbeat every second. */
    private static final long SILENCE_SECONDS = 20;

    /**
     * Reconnecting refreshes the member list, so that a watch survives the replacement of all of
     * its original endpoints.
     */
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final long begun = System.nanoTime();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Exchange exchange;
    private final CompletableFuture<?> response;
    private volatile int status;
    private volatile Flow.@Nullable Subscription subscription;

    Lines(Exchange exchange, String prefix, long after) {
      this.exchange = exchange;
      response = exchange.receive("/v1/changes?prefix=%s&after=%s".formatted(prefix, after), this);
      var unused = response.whenComplete((end, failure) -> received.add(END));
    }

    String next() throws InterruptedException {
      String line = received.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
      Flow.Subscription more = subscription;
      if (more != null) {
        more.request(1);
      }
      return line == null || System.nanoTime() - begun > LONGEST_NANOS ? END : line;
    }

    @Override
    public BodySubscriber<Void> apply(ResponseInfo head) {
      status = head.statusCode();
      if (!exchange.learn(head.headers())) {
        received.add(END);
      }
      return BodySubscribers.fromLineSubscriber(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription lines) {
      subscription = lines;
      lines.request(1);
    }

    @Override
    public void onNext(String line) {
      received.add(line);
    }

    /** Nothing to do: the response future fails as well, which enqueues {@link #END}. */
    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}

    @Override
    public void close() {
      response.cancel(true);
    }
  }
}
