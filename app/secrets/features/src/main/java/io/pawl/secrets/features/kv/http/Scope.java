// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValuePrefix;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.pipeline.MountLookup;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.function.Function;

/**
 * The KV mount of a native request.
 *
 * <p>The names in a request and in its response are relative to {@code ?mount}, which may be only
 * the first segments of the mount's path. A client can therefore split a path at its first slash,
 * without knowing the mounts.
 *
 * @param omitted the segments of the mount's path that {@code ?mount} leaves out, and with which
 *     every relative name therefore starts
 */
record Scope(Mount mount, String omitted) {

  /** Runs a handler in the KV mount that serves a relative name or prefix, or refuses. */
  static Operation<Response> resolve(
      Call call,
      MountLookup mounts,
      String relative,
      Function<Scope, Operation<Response>> handler) {
    String parameter = call.parameter("mount").orElse(KvMounts.DEFAULT.path());
    String root = parameter.endsWith("/") ? parameter : parameter + "/";
    String path = root + relative;
    String directory = path.substring(0, path.lastIndexOf('/') + 1);
    return mounts
        .covering(directory)
        .filter(mount -> mount.path().startsWith(root) && KvMounts.isKv(mount))
        .map(mount -> handler.apply(new Scope(mount, mount.path().substring(root.length()))))
        .orElseGet(() -> unknownMount(directory).withResources(path));
  }

  /** Admits that a mount is missing only to a caller that could have seen it. */
  private static Operation<Response> unknownMount(String directory) {
    return Operation.refusedAfterBarrier(
        new Permission.Within(directory),
        AccessError.MOUNT_UNKNOWN.fault("No KV engine is mounted at this path."));
  }

  ValuePath path(String relative) {
    return ValuePath.of(mount, inMount(relative));
  }

  ValuePrefix prefix(String relative) {
    return new ValuePrefix(mount, inMount(relative));
  }

  /** Converts a name in the request to one in the mount. */
  String inMount(String relative) {
    checkArgument(relative.startsWith(omitted), "All paths of a request must be in one mount.");
    return relative.substring(omitted.length());
  }

  /** Converts a name in the mount to one for the response. */
  String relative(String name) {
    return omitted + name;
  }
}
