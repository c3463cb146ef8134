// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with peers needs TLS, unless the application opts out and stays on loopback.
final class TlsRequirementTest {
  private static final String ID = "0123456789abcdef";

  @TempDir Path home;
  private Nodes nodes;

  @BeforeEach
  void reservePorts() {
    nodes = new Nodes(home, 1);
  }

  @Test
  void loopback_addresses_need_tls_too() {
    assertRefused(
        () -> nodes.unprotected(0),
        Fault.class,
        "TLS_REQUIRED",
        "any local user",
        "`NodeBuilder.tls`");
  }

  @Test
  void the_opt_out_allows_only_loopback_addresses() {
    String remote = "192.0.2.1:7001";

    assertRefused(
        () -> nodes.builderWithoutId(0).listen(remote, nodes.http(0)),
        Fault.class,
        "TLS_REQUIRED",
        remote);
    assertRefused(
        () -> nodes.builderWithoutId(0).listen(nodes.raft(0), remote),
        Fault.class,
        "TLS_REQUIRED",
        remote);
  }

  @Test
  void advertising_a_loopback_address_does_not_allow_a_wildcard() {
    String wildcard = "0.0.0.0:7001";

    assertRefused(
        () ->
            nodes
                .builderWithoutId(0)
                .listen(wildcard, nodes.http(0))
                .advertise(nodes.raft(0), nodes.http(0)),
        Fault.class,
        "TLS_REQUIRED",
        wildcard);
  }

  @Test
  void tls_cannot_be_combined_with_the_opt_out() {
    Path pem = home.resolve("pem");

    assertRefused(
        () -> nodes.builderWithoutId(0).tls(pem, pem, pem),
        IllegalStateException.class,
        "Remove one");
  }

  private void assertRefused(
      Supplier<NodeBuilder> builder, Class<? extends RuntimeException> type, String... phrases) {
    List<ThrowingCallable> calls =
        List.of(
            () -> builder.get().create(),
            () -> builder.get().restore(home.resolve("backup")),
            () -> builder.get().database(ID).recover(),
            () -> builder.get().database(ID).start().close());

    for (ThrowingCallable call : calls) {
      assertThatThrownBy(call).isInstanceOf(type).hasMessageContainingAll(phrases);
    }
    assertThat(home).isEmptyDirectory();
  }
}
