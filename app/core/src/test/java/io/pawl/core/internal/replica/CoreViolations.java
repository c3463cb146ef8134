// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.app.cli.command.CliError;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.domain.machine.Slice;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.features.kv.KvFeature;
import io.pawl.secrets.server.Server;
import java.net.http.HttpClient;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A part of the core that knows about HTTP, the client and a feature, and discovers plug-ins. */
public interface CoreViolations {
  HttpClient http();

  PawlClient client();

  Server server();

  RunningNode node();

  KvFeature feature();

  CliError command();

  ServiceLoader<Slice> plugIns();

  default CompletableFuture<?> usesTheJdksTimer(CompletableFuture<?> future) {
    return future.orTimeout(1, TimeUnit.SECONDS);
  }
}
