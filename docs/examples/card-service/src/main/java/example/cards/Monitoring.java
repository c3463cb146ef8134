// SPDX-License-Identifier: Apache-2.0
package example.cards;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.pawl.core.DataKey;
import io.pawl.core.Node;
import io.pawl.core.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Reports the node's health to Actuator, and its metrics to Prometheus through Micrometer.
@Configuration
class Monitoring {
  @Bean
  HealthIndicator pawlReadiness(Node node) {
    return () -> {
      List<String> problems = node.health().problems();
      return problems.isEmpty()
          ? Health.up().build()
          : Health.outOfService().withDetail("problems", problems).build();
    };
  }

  /// Fails only after a halt, because a restart does not help a node that lacks a quorum.
  @Bean
  HealthIndicator pawlLiveness(Node node) {
    return () ->
        node.health()
            .haltCause()
            .map(cause -> Health.down().withDetail("cause", cause.getMessage()).build())
            .orElse(Health.up().build());
  }

  /// Stays up, because neither a restart nor less traffic resolves a warning.
  @Bean
  HealthIndicator pawlWarnings(Node node) {
    return () -> Health.up().withDetail("warnings", node.health().warnings()).build();
  }

  @Bean
  MeterBinder pawlMetrics(Node node) {
    return registry -> {
      FunctionCounter.builder("pawl.commits", node, n -> n.metrics().commits()).register(registry);
      FunctionCounter.builder("pawl.conflicts", node, n -> n.metrics().conflicts())
          .register(registry);
      Gauge.builder("pawl.rows", () -> orNaN(node.metrics().rows())).register(registry);
      Gauge.builder("pawl.leader", () -> node.metrics().isLeader() ? 1 : 0).register(registry);
      Gauge.builder("pawl.last.backup", () -> orNaN(node.metrics().lastBackup()))
          .register(registry);
      Gauge.builder("pawl.certificate.expiry", () -> orNaN(node.metrics().certificateExpiry()))
          .register(registry);
      Gauge.builder("pawl.ready", () -> node.health().isReady() ? 1 : 0).register(registry);
      Gauge.builder("pawl.writes.refused", () -> node.health().writesRefused().isPresent() ? 1 : 0)
          .register(registry);
      for (Warning.Kind kind : Warning.Kind.values()) {
        Gauge.builder(
                "pawl.warnings",
                () -> node.health().warnings().stream().filter(it -> it.kind() == kind).count())
            .tag("kind", kind.name().toLowerCase(Locale.ROOT))
            .register(registry);
      }
    };
  }

  /// No label names a key or the KEK, so a rotation starts no new series.
  @Bean
  MeterBinder pawlKeyMetrics(Node node) {
    return registry -> {
      for (DataKey.Purpose purpose : DataKey.Purpose.values()) {
        Gauge.builder("pawl.key.age", () -> secondsOrNaN(node.metrics().activeKeyAge(purpose)))
            .baseUnit("seconds")
            .tag("purpose", purpose.name().toLowerCase(Locale.ROOT))
            .register(registry);
      }
      Gauge.builder("pawl.key.ring.size", () -> orNaN(node.metrics().keyRingSize()))
          .register(registry);
      Gauge.builder("pawl.epochs.left", () -> orNaN(node.metrics().epochsLeft()))
          .register(registry);
      FunctionCounter.builder(
              "pawl.refused.registrations", node, n -> n.metrics().refusedRegistrations())
          .register(registry);
      FunctionCounter.builder(
              "pawl.failed.authentications", node, n -> n.metrics().failedAuthentications())
          .register(registry);
      FunctionCounter.builder("pawl.kek.failures", node, n -> n.metrics().kekFailures())
          .register(registry);
      FunctionTimer.builder(
              "pawl.kek.calls",
              node,
              n -> n.metrics().kekCalls(),
              n -> n.metrics().kekTime().toNanos(),
              TimeUnit.NANOSECONDS)
          .register(registry);
    };
  }

  private static double secondsOrNaN(Optional<Duration> age) {
    return age.isPresent() ? age.get().toSeconds() : Double.NaN;
  }

  private static double orNaN(OptionalLong figure) {
    return figure.isPresent() ? figure.getAsLong() : Double.NaN;
  }

  private static double orNaN(Optional<Instant> time) {
    return time.isPresent() ? time.get().getEpochSecond() : Double.NaN;
  }
}
