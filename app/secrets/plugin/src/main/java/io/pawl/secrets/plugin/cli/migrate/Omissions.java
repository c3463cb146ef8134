// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reports what Vault holds besides the imported mount and the policies, none of which is copied.
 *
 * @param mount the imported mount's path, with a trailing slash
 */
public record Omissions(Pass pass, String mount) {
  private static final Set<String> BUILT_IN_TYPES =
      Set.of("agent_registry", "cubbyhole", "identity", "system");

  public void run() {
    forEachMount("sys/mounts", this::reportEngine);
    forEachMount("sys/auth", (path, type) -> reportLoginMethod("auth/" + path, type));
    reportEntries("identity/group/name/", "Groups are not copied. Recreate this one.");
  }

  private void reportEngine(String path, String type) {
    if (!path.equals(mount) && !BUILT_IN_TYPES.contains(type)) {
      pass.report(
          Status.SKIPPED,
          path,
          MountImport.KV_TYPES.contains(type)
              ? "It is another KV mount. Import it with --mount."
              : "A secrets engine of type %s is not copied.".formatted(type));
    }
  }

  private void reportLoginMethod(String path, String type) {
    if (type.equals("token")) {
      reportEntries(path + "roles/", "Pawl has no token roles.");
    } else {
      pass.report(Status.SKIPPED, path, "A login method of type %s is not copied.".formatted(type));
      reportEntries(path + "role/", "Roles are not copied. Recreate this one.");
    }
  }

  private void forEachMount(String table, BiConsumer<String, String> byPathAndType) {
    ifPermitted(
        table,
        () -> {
          Data all = pass.vault().read(table).orElse(Data.EMPTY);
          all.fields().keySet().stream()
              .map(String::valueOf)
              .sorted()
              .forEach(path -> byPathAndType.accept(path, all.object(path).string("type")));
        });
  }

  private void reportEntries(String directory, String detail) {
    ifPermitted(
        directory,
        () ->
            pass.vault()
                .list(directory)
                .forEach(name -> pass.report(Status.SKIPPED, directory + name, detail)));
  }

  /** A denied listing does not fail the import, because nothing in it would have been copied. */
  private void ifPermitted(String path, Runnable listing) {
    try {
      listing.run();
    } catch (Fault e) {
      if (e.sentinel() != RequestError.NOT_PERMITTED) {
        throw e;
      }
      pass.report(Status.SKIPPED, path, "Nothing here is copied, and the token may not list it.");
    }
  }
}
