// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features;

import static io.pawl.app.server.InMemoryMember.unavailable;

import io.pawl.app.features.jwt.service.JwtVerifier;
import io.pawl.app.features.kubernetes.service.TokenReviewer;
import io.pawl.app.features.oidc.service.OidcProvider;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Replaces the clients of identity providers. It must precede the login methods. */
public record Providers(JwtVerifier verifier, TokenReviewer reviewer, OidcProvider oidc)
    implements Feature, Slice {
  public static final Providers UNREACHABLE =
      new Providers(
          unavailable(JwtVerifier.class),
          unavailable(TokenReviewer.class),
          unavailable(OidcProvider.class));

  @Override
  public void install(Host host) {
    host.provide(JwtVerifier.class, verifier);
    host.provide(TokenReviewer.class, reviewer);
    host.provide(OidcProvider.class, oidc);
  }

  @Override
  public Slice slice() {
    return this;
  }

  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of();
  }

  @Override
  public List<Table> tables(Slices all) {
    return List.of();
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of();
  }
}
