// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.cli.admin.Results.Changed;
import io.pawl.secrets.plugin.cli.admin.Results.Description;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** The commands that work alike for every {@link Resource}. */
final class Verbs {
  private Verbs() {}

  static final class Get extends SecretStoreCommand {
    @Mixin private final Resource resource;

    Get(Resource resource) {
      this.resource = resource;
    }

    @Override
    protected Stream<Description> run(PawlClient pawl, Console console) {
      return Stream.of(new Description(resource.read(pawl.vaultApi()).fields()));
    }
  }

  /** Sends fields to the resource's path, followed by a suffix. */
  static final class Post extends FieldsCommand {
    @Mixin private final Resource resource;
    private final String suffix;
    private final String outcome;

    Post(Resource resource, String suffix, String outcome) {
      this.resource = resource;
      this.suffix = suffix;
      this.outcome = outcome;
    }

    @Override
    protected Stream<Changed> run(PawlClient pawl, Console console) {
      MissingMounts.checkedWrite(
          pawl.vaultApi().warningTo(console::warn), resource.path() + suffix, fields(console));
      return Stream.of(new Changed(outcome, resource.path()));
    }
  }

  /** Changes settings, or shows them if no field is given. */
  static class Configure extends FieldsCommand {
    @Mixin private final Resource resource;
    private final String suffix;

    Configure(Resource resource, String suffix) {
      this.resource = resource;
      this.suffix = suffix;
    }

    /** Rejects a resource that has no such settings, if the server would not. */
    void check(VaultApiClient api, Resource target) {}

    @Override
    protected final Stream<Record> run(PawlClient pawl, Console console) {
      check(pawl.vaultApi(), resource);
      String path = resource.path() + suffix;
      Map<String, Object> changes = fields(console);
      if (changes.isEmpty()) {
        return Stream.of(new Description(resource.read(pawl.vaultApi(), path).fields()));
      }
      MissingMounts.checkedWrite(pawl.vaultApi().warningTo(console::warn), path, changes);
      return Stream.of(new Changed("stored", path));
    }
  }

  static class Delete extends SecretStoreCommand {
    @Mixin private final Resource resource;

    Delete(Resource resource) {
      this.resource = resource;
    }

    @Override
    protected final Stream<Changed> run(PawlClient pawl, Console console) {
      rejectIfMissing(pawl.vaultApi());
      pawl.vaultApi().delete(resource.path());
      return Stream.of(new Changed("deleted", resource.path()));
    }

    /**
     * Fails if the resource does not exist. The API reports success for deleting a misspelled name,
     * which would hide that the intended resource still grants access.
     */
    private void rejectIfMissing(VaultApiClient api) {
      try {
        var unused = resource.read(api);
      } catch (Fault e) {
        // Continue if the read was denied or could not be audited: the deletion may still succeed.
        if (e.sentinel() != RequestError.NOT_PERMITTED && e.sentinel() != ApiError.AUDIT_FAILED) {
          throw e;
        }
      }
    }
  }
}
