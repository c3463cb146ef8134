// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import io.pawl.domain.machine.Catalog;
import io.pawl.secrets.features.approle.AppRoleFeature;
import io.pawl.secrets.features.groups.GroupsFeature;
import io.pawl.secrets.features.jwt.JwtFeature;
import io.pawl.secrets.features.kubernetes.KubernetesFeature;
import io.pawl.secrets.features.kv.KvFeature;
import io.pawl.secrets.features.login.LoginFeature;
import io.pawl.secrets.features.oidc.OidcFeature;
import io.pawl.secrets.features.transit.TransitFeature;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.spi.Feature;
import java.util.List;

/** The features of this module, from which each test picks those that it needs. */
public final class TestFeatures {
  public static final Feature KV = new KvFeature();
  public static final Feature TRANSIT = new TransitFeature();
  public static final Feature GROUPS = new GroupsFeature();
  public static final Feature LOGIN = new LoginFeature();
  public static final Feature APPROLE = new AppRoleFeature();
  public static final Feature JWT = new JwtFeature();
  public static final Feature OIDC = new OidcFeature();
  public static final Feature KUBERNETES = new KubernetesFeature();

  /** Every slice, for the reference model and for the rules that span features. */
  public static final Catalog CATALOG =
      Server.catalogOf(List.of(KV, TRANSIT, GROUPS, LOGIN, APPROLE, JWT, OIDC, KUBERNETES));

  private TestFeatures() {}
}
