// SPDX-License-Identifier: Apache-2.0
package example.cards;

import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/// Exchanges card numbers for tokens, and keeps the cards in an embedded Pawl node.
@SpringBootApplication
@EnableScheduling
@EnableConfigurationProperties(CardService.Settings.class)
public class CardService {
  /// The node's properties. A misspelled one stops the start.
  ///
  /// @param database the ID that `pawl database create` has printed. Only a single node may leave
  ///   it out
  /// @param oldKek null except while the KEK is being replaced
  /// @param cluster null for a single node
  @ConfigurationProperties(prefix = "pawl", ignoreUnknownFields = false)
  record Settings(
      String database,
      Path kek,
      Path oldKek,
      Path data,
      Path backups,
      Duration backupInterval,
      Cluster cluster) {}

  /// A member's properties.
  ///
  /// @param advertised null if the other members reach this one at the addresses that it listens on
  record Cluster(
      String name,
      String raft,
      String http,
      Addresses advertised,
      List<String> peers,
      Path cert,
      Path key,
      Path ca) {}

  record Addresses(String raft, String http) {}

  public static void main(String[] args) {
    shortenDnsCache();
    SpringApplication.run(CardService.class, args);
  }

  /// Makes the JVM notice within a second that a member has a new IP address. By default, a
  /// follower could keep the old one for 30 seconds longer than the leader, and no successor could
  /// be elected if the leader stopped meanwhile. Must precede the JVM's first lookup.
  private static void shortenDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    // Members that start together may look each other up before their names exist.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    // While DNS is down, keep using the last known addresses, for up to an hour.
    Security.setProperty("networkaddress.cache.stale.ttl", "3600");
  }

  /// Spring closes the node after the web server has drained and the scheduler has stopped.
  @Bean(destroyMethod = "close")
  Node node(Settings settings) {
    KekSource kek = KekSource.file(settings.kek());
    NodeBuilder builder =
        Node.builder()
            .data(settings.data())
            .kek(settings.oldKek() == null ? kek : kek.replacing(KekSource.file(settings.oldKek())))
            .backups(settings.backups(), settings.backupInterval(), /* keep= */ 24);
    if (settings.database() != null) {
      builder.database(settings.database());
    }
    Cluster cluster = settings.cluster();
    if (cluster != null) {
      builder
          .name(cluster.name())
          .listen(cluster.raft(), cluster.http())
          .peers(cluster.peers().toArray(String[]::new))
          .tls(cluster.cert(), cluster.key(), cluster.ca());
      if (cluster.advertised() != null) {
        builder.advertise(cluster.advertised().raft(), cluster.advertised().http());
      }
    }
    return builder.start();
  }

  /// Runs once the web server is up, so that probes get a response while a member waits. It waits
  /// until the service is stopped, because a restart does not help a member that lacks its peers.
  @Bean
  ApplicationRunner awaitReady(Node node) {
    return arguments -> node.awaitReady(ChronoUnit.FOREVER.getDuration());
  }

  /// Has one thread for each sweep, so that deleting a large merchant does not delay expiry.
  /// Spring's scheduler for virtual threads would run them one after the other.
  @Bean
  ThreadPoolTaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {
    return builder.poolSize(2).build();
  }

  @Bean
  Cards cards(Node node) {
    return new Cards(node.database(), /* batchSize= */ 100);
  }

  @Bean
  PageSize pageSize(Node node) {
    return new PageSize(node.database());
  }
}
