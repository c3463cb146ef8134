// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.Endpoint;
import java.util.List;

/** The source of the public keys that may sign a JWT. The JWT itself is never such a source. */
public sealed interface SigningKeys {
  ByteWriter writeTo(ByteWriter out);

  /** Public keys or certificates in PEM format. */
  record Static(List<String> pems) implements SigningKeys {
    public Static {
      pems = List.copyOf(pems);
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(1).stringList(pems);
    }
  }

  /** A JSON Web Key Set (RFC 7517). */
  record Jwks(Endpoint endpoint) implements SigningKeys {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return endpoint.writeTo(out.u8(2));
    }
  }

  /** The key set that an issuer's OpenID Connect discovery document refers to. */
  record Discovery(Endpoint issuer) implements SigningKeys {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return issuer.writeTo(out.u8(3));
    }
  }

  static SigningKeys read(int source, ByteReader in) {
    return switch (source) {
      case 1 -> new Static(in.stringList("pems"));
      case 2 -> new Jwks(Endpoint.read(in));
      case 3 -> new Discovery(Endpoint.read(in));
      default -> throw new IllegalArgumentException("Unknown source of signing keys.");
    };
  }
}
