// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.core.internal.protocol.json.Json;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code pawl} commands against the demo's cluster, and parses their results. */
record Operator(Shell shell, DemoCluster cluster) {

  /** A running member, as {@code pawl members list} describes it. */
  record ListedMember(String name, String id, String cluster, String engine) {}

  /** The counts that {@code pawl check-nonces} reports. */
  record NonceCheck(long envelopes, int repeated) {}

  private record MemberList(List<ListedMember> members) {}

  /** Requires every member to be running. */
  List<ListedMember> listMembers() {
    return run(MemberList.class, "members", "list", "--addr", cluster.urls()).members();
  }

  /** Requires every member to be stopped. Fails if a nonce was reused, or a file is unreadable. */
  NonceCheck checkNonces() {
    String directory = cluster.home().path().toString();
    String kek = cluster.home().kek().toString();
    return run(NonceCheck.class, "check-nonces", directory, "--kek", kek);
  }

  private <T extends Record> T run(Class<T> result, String... command) {
    String output = shell.run(Stream.concat(Stream.of(command), Stream.of("--json")).toList());
    return Json.readResponse(output.getBytes(UTF_8), result);
  }
}
