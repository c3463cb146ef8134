// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.Account;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.zip.Deflater;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps any one account from filling more than half of a rotating audit log in an hour (ADR 0083).
 * Each has a leaky bucket that holds a quarter of the log, and drains in an hour. Thread-safe.
 *
 * <p>The log's limit applies to compressed files. A record is therefore charged in full, and what
 * compression saves is refunded, but only while the rotated files have in fact been compressed.
 */
final class AuditShares {
  private static final Logger LOG = LoggerFactory.getLogger(AuditShares.class);
  private static final Duration DRAIN_TIME = Duration.ofHours(1);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  /** Smaller than gzip's window, in which the records of other accounts also take room. */
  private static final int SAMPLE_LENGTH = 8 << 10;

  private final long capacity;
  private final BooleanSupplier hasBacklog;
  private final LongSupplier nanos;
  private final Map<Account, Bucket> buckets = new HashMap<>();

  /**
   * @param hasBacklog whether rotated files await compression
   */
  AuditShares(long logBytes, BooleanSupplier hasBacklog, LongSupplier nanos) {
    this.capacity = logBytes / 4;
    this.hasBacklog = hasBacklog;
    this.nanos = nanos;
  }

  synchronized void charge(Account account, String line) {
    buckets.computeIfAbsent(account, unused -> new Bucket()).add(line);
  }

  synchronized boolean isExhausted(Account account) {
    Bucket bucket = buckets.get(account);
    return bucket != null && bucket.level() >= capacity;
  }

  /** Returns {@code AUDIT_THROTTLED} if the account's share is exhausted, and warns of that. */
  synchronized Optional<Fault> throttle(Account account) {
    Bucket bucket = buckets.get(account);
    if (bucket == null || bucket.level() < capacity) {
      return Optional.empty();
    }
    if (nanos.getAsLong() - bucket.nextWarningNanos >= 0) {
      bucket.nextWarningNanos = nanos.getAsLong() + WARNING_INTERVAL.toNanos();
      LOG.warn(
          "Throttling {}, whose requests would push recent records out of the audit log. If they are"
              + " legitimate, raise --audit-log-size. Otherwise, run `pawl deny`.",
          account);
    }
    return Optional.of(
        ApiError.AUDIT_THROTTLED.fault(
            "More requests of %s would push recent records out of this member's audit log.",
            account));
  }

  /** Frees the memory of the buckets that have drained. Call this periodically. */
  synchronized void forgetIdle() {
    buckets.values().removeIf(bucket -> bucket.level() == 0);
  }

  private static int savedByCompression(String lines) {
    byte[] input = lines.getBytes(UTF_8);
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      deflater.setInput(input);
      deflater.finish();
      return input.length - deflater.deflate(new byte[input.length]);
    } finally {
      deflater.end();
    }
  }

  private final class Bucket {
    /** The lines whose compressed size has not been measured yet. */
    private StringBuilder sample = new StringBuilder();

    private double bytes;
    private long refund;
    private long drainedNanos = nanos.getAsLong();
    private long nextWarningNanos = drainedNanos;

    void add(String line) {
      bytes = level() + line.getBytes(UTF_8).length;
      if (sample.append(line).length() >= SAMPLE_LENGTH) {
        refund += savedByCompression(sample.toString());
        sample = new StringBuilder();
      }
    }

    /** Drains the bucket until now, and returns the bytes that remain. */
    double level() {
      long now = nanos.getAsLong();
      bytes -= (double) capacity * (now - drainedNanos) / DRAIN_TIME.toNanos();
      drainedNanos = now;
      if (!hasBacklog.getAsBoolean()) {
        bytes -= refund;
        refund = 0;
      }
      bytes = Math.max(0, bytes);
      return bytes;
    }
  }
}
