// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Manages each login method's configuration and {@linkplain LoginConfig#secretName secret}. */
public record ConfigService(ValueReads values) {
  public static Operation<LoginConfig> get(Mount mount) {
    return Operation.read(
            "login.config.get",
            Permission.on(mount.path() + "config", Capability.READ),
            context -> completedFuture(existing(mount, context)))
        .withResources(mount.path());
  }

  private static LoginConfig existing(Mount mount, Context context) {
    return LoginTable.config(context.state(), mount.id())
        .orElseThrow(() -> LoginError.ROLE_UNKNOWN.fault("%s is not configured.", mount.path()));
  }

  /**
   * Replaces a mount's configuration, and its secret if it has one.
   *
   * @param check validates the configuration, once the caller has been authorized
   */
  public Operation<Done> put(
      Mount mount,
      LoginConfig config,
      Bytes secret,
      Function<Context, CompletableFuture<?>> check) {
    return Operation.readThenWrite(
            "login.config.put",
            Permission.on(mount.path() + "config", Capability.UPDATE),
            context -> {
              context.requireControlOf(mount);
              return context
                  .resume(check.apply(context))
                  .thenCompose(usable -> encrypt(config.secretName(mount.id()), secret, context))
                  .thenApply(
                      envelope ->
                          new LoginChange.Configure(
                              mount.id(), config, envelope, RoleService.isByDelegate(context)))
                  .thenCompose(context::proposeOrFail);
            })
        .withResources(mount.path());
  }

  private CompletableFuture<Optional<Bytes>> encrypt(
      Optional<ValueName> name, Bytes secret, Context context) {
    return name.isEmpty()
        ? completedFuture(Optional.empty())
        : values.cipher().encrypt(secret, name.get().toBytes(), context).thenApply(Optional::of);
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
