// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.MoreCollectors;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import java.util.List;
import java.util.stream.Stream;

/// Runs `pawl` commands against the demo's cluster, and parses their results.
final class Operator {
  private final Shell shell;
  private final DemoCluster cluster;

  Operator(Shell shell, DemoCluster cluster) {
    this.shell = shell;
    this.cluster = cluster;
  }

  /// A running member, as `pawl members list` describes it.
  record ListedMember(String name, String id, String cluster, String engine) {}

  /// A row of the registry, as `pawl writers list` describes it.
  record ListedWriter(String slot, String nodeId, int firstSeen, int lastSeen) {
    @Override
    public String toString() {
      return "slot %s, epochs %s to %s".formatted(slot, firstSeen, lastSeen);
    }
  }

  /// The counts that `pawl check-nonces` reports.
  record NonceCheck(long envelopes, int repeated) {}

  private record MemberList(List<ListedMember> members) {}

  private record WriterList(List<ListedWriter> writers) {}

  /// Requires every member to be running.
  List<ListedMember> listMembers() {
    return runOnCluster(MemberList.class, "members", "list").members();
  }

  /// Returns a writer's row under a key, which must exist.
  ListedWriter findWriter(NodeName name, long key) {
    return runOnCluster(WriterList.class, "writers", "list", "--dek=" + key).writers().stream()
        .filter(writer -> writer.nodeId().equals(NodeId.of(name).toString()))
        .collect(MoreCollectors.onlyElement());
  }

  /// Requires every member to be stopped. Fails if a nonce was reused, or a file is unreadable.
  NonceCheck checkNonces() {
    String directory = cluster.home().path().toString();
    String kek = cluster.home().kek().toString();
    return run(NonceCheck.class, "check-nonces", directory, "--kek", kek);
  }

  private <T extends Record> T runOnCluster(Class<T> result, String... command) {
    DemoCertificates certificates = cluster.certificates();
    Stream<String> connection =
        Stream.of(
            "--addr=" + cluster.urls(),
            "--timeout=" + DemoCluster.TIMEOUT.toSeconds(),
            "--tls-ca=" + certificates.ca(),
            "--tls-cert=" + certificates.certificate(DemoCertificates.OPERATOR),
            "--tls-key=" + certificates.key(DemoCertificates.OPERATOR));
    return run(result, Stream.concat(Stream.of(command), connection).toArray(String[]::new));
  }

  private <T extends Record> T run(Class<T> result, String... command) {
    String output = shell.run(Stream.concat(Stream.of(command), Stream.of("--json")).toList());
    return Json.readResponse(output.getBytes(UTF_8), result);
  }
}
