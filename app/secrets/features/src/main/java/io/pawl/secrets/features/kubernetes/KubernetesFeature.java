// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes;

import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.kubernetes.http.KubernetesRoutes;
import io.pawl.secrets.features.kubernetes.io.HttpTokenReviewer;
import io.pawl.secrets.features.kubernetes.io.LocalPod;
import io.pawl.secrets.features.kubernetes.service.KubernetesLogin;
import io.pawl.secrets.features.kubernetes.service.TokenReviewer;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.state.LoginMethod;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

/** Logins with the token of a Kubernetes service account. */
public final class KubernetesFeature implements Feature {

  @Override
  public Slice slice() {
    return new LoginMethod(
        KubernetesBinding.METHOD, KubernetesBinding::read, KubernetesConfig::read);
  }

  @Override
  public void install(Host host) {
    ProviderClient providers = host.require(ProviderClient.class);
    TokenReviewer reviewer =
        host.find(TokenReviewer.class)
            .orElseGet(() -> new HttpTokenReviewer(providers, LocalPod.of(System.getenv())));
    KubernetesLogin login =
        new KubernetesLogin(
            host.require(LoginService.class), host.require(ConfigService.class), reviewer);
    new KubernetesRoutes(login).addTo(host.vaultRoutes());
  }
}
