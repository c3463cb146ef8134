// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.app.Release;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.Build;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.wire.Sentinels;
import io.pawl.operator.OperatorWording;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.server.audit.file.AuditDestination;
import io.pawl.secrets.server.metrics.PrometheusMetrics;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The secret store, on a {@link RunningNode} with its own commands and its own frontend.
 *
 * @param auditLog null to disable auditing
 */
public record SecretStore(KekLocation kek, Security security, @Nullable AuditDestination auditLog) {
  /**
   * Starts a node.
   *
   * @param settings gets its TLS files from {@link #security}
   * @param onHalt receives the reason if the node cannot continue
   */
  public RunningNode start(NodeSettings settings, InstantSource wallClock, Consumer<Fault> onHalt) {
    PrometheusMetrics metrics = new PrometheusMetrics();
    Build build =
        new Build(
            "secret-store",
            Release.version(),
            Features.CATALOG,
            new RatisEngine(),
            () -> metrics.meter(openKek()),
            frontend(metrics),
            OperatorWording.INSTANCE,
            wallClock);
    return RunningNode.start(build, withTls(settings), onHalt);
  }

  private NodeSettings withTls(NodeSettings settings) {
    TlsFiles tls = security.tls();
    if (tls == null) {
      return settings;
    }
    List<Path> membersCa = List.of(requireNonNull(security.membersCa()));
    return settings.withTls(new TlsFiles(tls.certificate(), tls.key(), membersCa));
  }

  private Frontend.Factory frontend(PrometheusMetrics metrics) {
    return new Frontend.Factory() {
      @Override
      public Frontend create(Frontend.Context context) {
        return new SecretStoreFrontend(SecretStore.this, context, metrics);
      }

      @Override
      public List<Path> clientAuthorities() {
        return requireNonNull(security.tls()).authorities();
      }

      @Override
      public Optional<TlsFiles> publicCertificate() {
        return Optional.ofNullable(security.publicPort())
            .map(port -> new TlsFiles(port.certificate(), port.key(), List.of()));
      }

      @Override
      public boolean isInsecure() {
        return security.insecure();
      }

      /** Tokens and secrets expire. */
      @Override
      public boolean needsTrustedClock() {
        return true;
      }

      @Override
      public Sentinels sentinels() {
        return Problems.SENTINELS;
      }
    };
  }

  private Kek openKek() {
    if (kek instanceof KekLocation.Unconfigured) {
      throw KekError.KEK_REQUIRED.fault(
          "No KEK is configured. For a new cluster, generate one with `pawl kek generate FILE`.");
    }
    return kek.open();
  }
}
