// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.Node;
import io.pawl.core.internal.node.NodeBuilder;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.wire.Sentinels;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.server.audit.file.AuditDestination;
import io.pawl.secrets.server.metrics.PrometheusMetrics;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The secret store, as an application on a {@link Node}.
 *
 * @param auditLog null to disable auditing
 */
public record SecretStore(KekLocation kek, Security security, @Nullable AuditDestination auditLog) {
  /** Completes a builder from {@link Release#node}, and starts the node. */
  public Node start(NodeBuilder node) {
    PrometheusMetrics metrics = new PrometheusMetrics();
    TlsFiles tls = security.tls();
    if (tls != null) {
      node.tls(tls.certificate(), tls.key(), requireNonNull(security.membersCa()));
    }
    Frontend.Factory frontend =
        new Frontend.Factory() {
          @Override
          public Frontend create(Frontend.Context context) {
            return new SecretStoreFrontend(SecretStore.this, context, metrics);
          }

          @Override
          public List<Path> clientAuthorities() {
            return requireNonNull(tls).authorities();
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

          @Override
          public Sentinels sentinels() {
            return Problems.SENTINELS;
          }
        };
    return node.kek(() -> metrics.meter(openKek())).frontend(frontend).start();
  }

  private Kek openKek() {
    if (kek instanceof KekLocation.Unconfigured) {
      throw KekError.KEK_REQUIRED.fault(
          "No KEK is configured. For a new cluster, generate one with `pawl kek generate FILE`.");
    }
    return kek.open();
  }
}
