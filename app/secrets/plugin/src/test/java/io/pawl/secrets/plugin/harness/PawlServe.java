// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.util.stream.Collectors.joining;

import com.google.common.net.HostAndPort;
import io.pawl.app.harness.PawlJvm;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.util.ArrayList;
import java.util.List;

/** Turns the settings of a {@link TestNode} into a {@code pawl serve} command. */
final class PawlServe {
  private PawlServe() {}

  static ProcessBuilder command(TestNode node, List<String> options) {
    ProcessBuilder builder =
        node.release == null
            ? new ProcessBuilder(PawlJvm.pawl(options, node.overlay))
            : node.release.launcher(options);
    List<String> command = new ArrayList<>(builder.command());
    command.addAll(
        List.of("serve", "--node", node.name, "--listen", node.bound(node.listen).toString()));
    command.addAll(List.of("--advertise-listen", node.listen.toString()));
    command.addAll(List.of("--data", node.data.toString(), "--store", node.engine));
    command.addAll(List.of("--http", node.bound(node.httpAddress()).toString()));
    command.addAll(List.of("--advertise-http", node.httpAddress().toString()));
    if (node.database != null) {
      command.add("--database=" + node.database);
    }
    if (!node.join.isEmpty()) {
      command.add("--join");
      command.add(node.join.stream().map(HostAndPort::toString).collect(joining(",")));
    }
    command.addAll(List.of("--kek", node.kek.toString(), "--snapshot-every=" + node.snapshotEvery));
    if (node.oldKek != null) {
      command.add("--old-kek=" + node.oldKek);
    }
    command.addAll(node.arguments);
    if (node.auditLog != null) {
      command.addAll(List.of("--audit-log", node.auditLog.toString()));
    }
    TlsFiles tls = node.security.tls();
    if (tls != null) {
      command.addAll(List.of("--operators", String.join(",", node.security.operators())));
      command.addAll(List.of("--tls-cert", tls.certificate().toString()));
      command.addAll(List.of("--tls-key", tls.key().toString()));
      command.addAll(List.of("--tls-ca", tls.authorities().get(0).toString()));
      command.addAll(List.of("--members-ca", String.valueOf(node.security.membersCa())));
    }
    return builder.command(command);
  }
}
