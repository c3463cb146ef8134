// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.operator.HttpTransport;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.SecretPath;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.client.VaultApiClient.Data;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The KV mounts that the caller has access to.
 *
 * @param versions the version of the engine, by the mount's path
 */
record KvMountTable(ImmutableSortedMap<String, String> versions) {

  static KvMountTable read(HttpTransport transport) {
    Data engines =
        new VaultApiClient(transport)
            .read("sys/internal/ui/mounts")
            .orElse(Data.EMPTY)
            .object("secret");
    Map<String, String> versions = new TreeMap<>();
    for (Object path : engines.fields().keySet()) {
      Data mount = engines.object(path.toString());
      if (mount.string("type").equals("kv")) {
        versions.put(path.toString(), mount.object("options").string("version"));
      }
    }
    return new KvMountTable(ImmutableSortedMap.copyOf(versions));
  }

  /** Sends a request for a path. If it fails because the path has no mount, the error says so. */
  static <T> T at(HttpTransport transport, String path, Function<SecretPath, T> request) {
    SecretPath split = new SecretPath(path);
    try {
      return request.apply(split);
    } catch (Fault e) {
      throw withHint(e, transport, split);
    }
  }

  /** Adds a suggestion to a failure, if the cause is that the path has no mount. */
  static Fault withHint(Fault failure, HttpTransport transport, SecretPath path) {
    // To a caller without access, a missing mount looks like a forbidden one.
    boolean mayLackMount =
        failure.sentinel() == AccessError.MOUNT_UNKNOWN
            || (failure.sentinel() == RequestError.NOT_PERMITTED
                && !path.root().equals(ValueApi.DEFAULT_MOUNT));
    if (!mayLackMount) {
      return failure;
    }
    try {
      Set<String> mounts = read(transport).versions().keySet();
      return path.mountAmong(mounts).isPresent()
          ? failure
          : OperatorWording.INSTANCE.applyTo(
              new Fault(
                  failure.sentinel(),
                  failure.detail() + " " + path.missingMountHint(mounts),
                  failure));
    } catch (Fault e) {
      failure.addSuppressed(e);
      return failure;
    }
  }

  /** The path that policies use for reading and writing a value, or for listing a directory. */
  String policyPath(SecretPath path) {
    String mount =
        path.mountAmong(versions.keySet())
            .orElseThrow(
                () -> AccessError.MOUNT_UNKNOWN.fault(path.missingMountHint(versions.keySet())));
    String name = (path.root() + path.rest()).substring(mount.length());
    String section = name.isEmpty() || name.endsWith("/") ? "metadata/" : "data/";
    return mount + (isVersioned(mount) ? section : "") + name;
  }

  private boolean isVersioned(String mount) {
    return "2".equals(versions.get(mount));
  }
}
