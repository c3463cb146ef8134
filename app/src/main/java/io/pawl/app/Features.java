// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import io.pawl.app.server.Server;
import io.pawl.app.server.spi.Feature;
import io.pawl.domain.machine.Catalog;
import java.util.List;

/**
 * The features of this release. The list is fixed, because members with different features would
 * diverge.
 */
public final class Features {
  /** Every feature, listed after the features whose services it requires. */
  public static final List<Feature> ALL =
      List.of(
          new io.pawl.app.features.kv.KvFeature(),
          new io.pawl.app.features.transit.TransitFeature(),
          new io.pawl.app.features.groups.GroupsFeature(),
          new io.pawl.app.features.login.LoginFeature(),
          new io.pawl.app.features.approle.AppRoleFeature(),
          new io.pawl.app.features.jwt.JwtFeature(),
          new io.pawl.app.features.oidc.OidcFeature(),
          new io.pawl.app.features.kubernetes.KubernetesFeature());

  public static final Catalog CATALOG = Server.catalogOf(ALL);

  private Features() {}
}
