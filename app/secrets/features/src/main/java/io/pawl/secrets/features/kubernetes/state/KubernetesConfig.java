// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.state;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.Optional;

/**
 * The cluster that reviews a mount's service account tokens.
 *
 * <pre>
 * url | ca_pem | has_reviewer u8 | ignores_local_pod u8
 * </pre>
 *
 * @param hasReviewer whether the configuration has a reviewer token, which is its secret
 * @param ignoresLocalPod whether a node that runs in a pod must not use that pod's CA and token
 */
public record KubernetesConfig(
    Endpoint server, boolean hasReviewer, boolean ignoresLocalPod, Annotations annotations)
    implements LoginConfig {
  public KubernetesConfig(Endpoint server, boolean hasReviewer, boolean ignoresLocalPod) {
    this(server, hasReviewer, ignoresLocalPod, Annotations.NONE);
  }

  @Override
  public KubernetesConfig with(Annotations changed) {
    return new KubernetesConfig(server, hasReviewer, ignoresLocalPod, changed);
  }

  /**
   * The name depends on the URL and the CA, and an envelope is bound to its name. A login that
   * races with a new configuration therefore cannot pair one server with the token of another.
   */
  @Override
  public Optional<ValueName> secretName(long mountId) {
    byte[] endpoint = server.writeTo(new ByteWriter()).toBytes().toArray();
    return hasReviewer
        ? Optional.of(new ValueName(mountId, "reviewer/" + Hashing.sha256().hashBytes(endpoint)))
        : Optional.empty();
  }

  public static KubernetesConfig read(ByteReader in) {
    return new KubernetesConfig(
        Endpoint.read(in), in.flag("has_reviewer"), in.flag("ignores_local_pod"));
  }

  @Override
  public MountType method() {
    return KubernetesBinding.METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return server.writeTo(out).flag(hasReviewer).flag(ignoresLocalPod);
  }
}
