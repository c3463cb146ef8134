// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Glob;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.Optional;

/**
 * Accepts the tokens of certain service accounts. In names and namespaces, {@code *} is a wildcard.
 *
 * <pre>
 * count u16 | names | count u16 | namespaces | audience
 * </pre>
 *
 * @param audience that a token must have been issued for. If it is empty, the API server's own
 */
public record KubernetesBinding(List<String> names, List<String> namespaces, String audience)
    implements Binding {
  public static final MountType METHOD = MountType.loginMethod(18, "kubernetes");

  public KubernetesBinding {
    names = List.copyOf(names);
    namespaces = List.copyOf(namespaces);
    checkArgument(!names.isEmpty(), "bound_service_account_names must not be empty.");
    checkArgument(!namespaces.isEmpty(), "bound_service_account_namespaces must not be empty.");
  }

  /** Explains in Vault's words why the role does not accept the account, if so. */
  public Optional<String> violation(ServiceAccount account) {
    if (!Glob.anyMatches(names, account.name())) {
      return Optional.of("service account name not authorized");
    }
    return Glob.anyMatches(namespaces, account.namespace())
        ? Optional.empty()
        : Optional.of("namespace not authorized");
  }

  public static KubernetesBinding read(ByteReader in) {
    return new KubernetesBinding(
        in.stringList("names"), in.stringList("namespaces"), in.string("audience"));
  }

  @Override
  public MountType method() {
    return METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return out.stringList(names).stringList(namespaces).string(audience);
  }
}
