// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin;

import io.pawl.domain.machine.Catalog;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.spi.Feature;
import java.util.List;

/**
 * The features of this release. The list is fixed, because members with different features would
 * diverge.
 */
public final class Features {
  /** Every feature, listed after the features whose services it requires. */
  public static final List<Feature> ALL =
      List.of(
          new io.pawl.secrets.features.kv.KvFeature(),
          new io.pawl.secrets.features.transit.TransitFeature(),
          new io.pawl.secrets.features.groups.GroupsFeature(),
          new io.pawl.secrets.features.login.LoginFeature(),
          new io.pawl.secrets.features.approle.AppRoleFeature(),
          new io.pawl.secrets.features.jwt.JwtFeature(),
          new io.pawl.secrets.features.oidc.OidcFeature(),
          new io.pawl.secrets.features.kubernetes.KubernetesFeature());

  public static final Catalog CATALOG = Server.catalogOf(ALL);

  private Features() {}
}
