// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.collect.ImmutableSet;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.error.KvError;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.MountPaths;
import io.pawl.app.client.PawlClient;
import io.pawl.app.client.VaultApiClient.Data;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base class for commands that concern the values of one KV mount. */
abstract class KvCommand extends ClusterCommand {
  private static final ImmutableSet<Sentinel> CAUSED_BY_A_WRONG_NAME =
      ImmutableSet.of(KvError.VALUE_UNKNOWN, KvError.VERSION_UNKNOWN, AccessError.NOT_PERMITTED);

  @Option(
      names = "--mount",
      paramLabel = "PATH",
      description = "KV mount of the values. Default: secret/.")
  @Nullable String mount;

  @Override
  protected final PawlClient view(PawlClient pawl) {
    return mount == null ? pawl : pawl.inMount(mount);
  }

  /**
   * Runs a request for a value. If it fails and the name starts with a mount, the error says so.
   */
  final <T> T withMountHint(PawlClient pawl, String name, Supplier<T> request) {
    try {
      return request.get();
    } catch (Fault e) {
      if (!CAUSED_BY_A_WRONG_NAME.contains(e.sentinel()) || !name.contains("/")) {
        throw e;
      }
      String path = leadingMount(pawl, name).orElseThrow(() -> e);
      throw new Fault(e.sentinel(), e.detail() + " " + hint(name, path), e);
    }
  }

  /** Warns if a name starts with its mount's path, which is valid but usually a mistake. */
  final void warnIfNameRepeatsMount(String name, Console console) {
    String path = selectedMount();
    if (name.startsWith(path)) {
      console.warn("Warning: the full path is %s%s. %s".formatted(path, name, hint(name, path)));
    }
  }

  private String hint(String name, String path) {
    String option = path.equals(selectedMount()) ? "" : " with --mount " + MountPaths.mount(path);
    return "A name does not include its mount: try %s%s."
        .formatted(name.substring(path.length()), option);
  }

  private String selectedMount() {
    return mount == null ? "secret/" : MountPaths.mount(mount) + "/";
  }

  private Optional<String> leadingMount(PawlClient pawl, String name) {
    if (name.startsWith(selectedMount())) {
      return Optional.of(selectedMount());
    }
    try {
      Data visible =
          pawl.vaultApi().read("sys/internal/ui/mounts").orElse(Data.EMPTY).object("secret");
      return visible.fields().keySet().stream()
          .map(Object::toString)
          .filter(path -> name.startsWith(path) && visible.object(path).string("type").equals("kv"))
          .findFirst();
    } catch (Fault e) {
      return Optional.empty(); // The original error matters more than the hint.
    }
  }
}
