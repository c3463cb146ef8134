// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import com.google.common.base.Ascii;
import io.pawl.core.internal.replica.keys.WriterSessions;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.WriterTable;
import io.pawl.secrets.server.metrics.Metrics.Gauge;
import io.pawl.secrets.server.metrics.Metrics.Sample;
import io.pawl.secrets.server.metrics.Metrics.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the cluster's keys during a scrape, from counters that exist anyway, so that encryption
 * does no extra work and no table is scanned. Only the two active keys have series of their own.
 */
public record KeyMetrics(State state, WriterSessions sessions) {
  private static final double MILLIS_PER_SECOND = 1000;

  /** Reads the store. Returns nothing before the bootstrap. */
  public List<Sample> samples() {
    return KeyTable.ring(state).map(this::samples).orElse(List.of());
  }

  private List<Sample> samples(KeyRing ring) {
    List<Sample> samples = new ArrayList<>();
    for (Purpose purpose : Purpose.values()) {
      samples.addAll(samples(ring.active(purpose)));
    }
    samples.add(encryptions(Map.of("purpose", "transit"), sessions.sharedEncryptions()));
    samples.add(new Gauge("pawl_key_ring_keys", "Keys in the key ring.", ring.keys().size()));
    samples.add(
        new Gauge(
            "pawl_key_ring_limit",
            "The number of keys at which rotation stops.",
            KeyRing.MAX_KEYS));
    samples.add(
        new Gauge(
            "pawl_key_rotation_period_seconds",
            "The age at which keys are rotated, or 0 without a schedule.",
            KeyTable.rotationPeriod(state) / MILLIS_PER_SECOND));
    samples.add(
        new Gauge(
            "pawl_reencryption_pending",
            "Ciphertexts that are still under an old storage key.",
            (double) KeyTable.ciphertextsUnderOldKeys(state)));
    return samples;
  }

  private List<Sample> samples(RingKey key) {
    Map<String, String> labels =
        Map.of("purpose", Ascii.toLowerCase(key.purpose().name()), "key", key.id().toString());
    List<Sample> samples = new ArrayList<>();
    samples.add(encryptions(labels, sessions.encryptionsUnder(key.id())));
    samples.add(
        new Gauge(
            "pawl_key_epochs_left",
            "The fewest epochs that any writer has left under an active key.",
            labels,
            WriterTable.summary(state, key.id()).epochsLeft()));

    samples.add(
        new Gauge(
            "pawl_key_creation_timestamp_seconds",
            "When an active key was generated.",
            labels,
            key.createdAt().unixMillis() / MILLIS_PER_SECOND));
    return samples;
  }

  private static Total encryptions(Map<String, String> labels, long count) {
    return new Total(
        "pawl_key_encryptions", "Messages that this member has encrypted.", labels, (double) count);
  }
}
