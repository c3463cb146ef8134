// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import static io.pawl.secrets.server.InMemoryMember.unavailable;

import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.jwt.service.JwtVerifier;
import io.pawl.secrets.features.kubernetes.service.TokenReviewer;
import io.pawl.secrets.features.oidc.service.OidcProvider;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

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
  public void declare(Schema schema) {}
}
