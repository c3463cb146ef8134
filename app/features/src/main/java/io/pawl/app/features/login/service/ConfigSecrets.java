// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.features.kv.service.ValueReads;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.login.state.LoginChange;
import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Encrypts and decrypts the {@linkplain LoginConfig#secretName secret} of a configuration. */
public record ConfigSecrets(ValueReads values) {

  /** The command that stores a configuration, and the secret if it has one. */
  public CompletableFuture<LoginChange.Configure> encrypt(
      Mount mount, LoginConfig config, Bytes secret, Context context) {
    Optional<ValueName> name = config.secretName(mount.id());
    if (name.isEmpty()) {
      return completedFuture(new LoginChange.Configure(mount.id(), config, Optional.empty()));
    }
    return values
        .cipher()
        .encrypt(secret, name.get().toBytes(), context)
        .thenApply(it -> new LoginChange.Configure(mount.id(), config, Optional.of(it)));
  }

  /** The secret of a stored configuration, or empty if it has none. */
  public CompletableFuture<Optional<Bytes>> decrypt(
      Mount mount, LoginConfig config, Context context) {
    Optional<ValueName> name = config.secretName(mount.id());
    if (name.isEmpty()) {
      return completedFuture(Optional.empty());
    }
    return values
        .current(name.get(), context)
        .thenApply(
            secret -> {
              if (secret.isEmpty()) {
                throw CoreError.AUTHORIZATION_STALE.fault("The configuration has changed.");
              }
              return secret;
            });
  }
}
