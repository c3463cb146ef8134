// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.checks.architecture.ArchitectureContract;
import io.pawl.checks.architecture.KeyRules;
import io.pawl.checks.architecture.LibraryRules;
import io.pawl.checks.architecture.WriteRules;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the secret store against its own rules and the general ones. */
final class ArchitectureTest extends ArchitectureContract {
  ArchitectureTest() {
    super("app/secrets", List.of(ModuleRules.class, RequestRules.class));

    // It adds the guard, which rechecks a request's authorization.
    exempt(
        WriteRules.only_the_core_proposes_without_a_guard,
        "io.pawl.secrets.server.pipeline.Execution");
    exempt(
        WriteRules.only_the_replica_runs_jobs,
        "io.pawl.secrets.server.Server",
        "io.pawl.secrets.features.transit.TransitFeature");
    exempt(
        KeyRules.only_ciphers_and_keks_read_key_material,
        "io.pawl.secrets.client.FileCipher",
        "io.pawl.secrets.features.transit.service.TransitCipher");
    // Their caches hold at most 256 identity providers.
    exempt(
        LibraryRules.nothing_uses_guavas_caches,
        "io.pawl.secrets.features.jwt.io.NimbusJwtVerifier",
        "io.pawl.secrets.features.login.io.ProviderClient",
        "io.pawl.secrets.features.oidc.io.NimbusOidcProvider");
  }

  @Test
  void a_use_case_that_proposes_without_a_guard_is_detected() {
    assertThat(violationsOf(WriteRules.only_the_core_proposes_without_a_guard))
        .contains("bypassesTheGuard(");
    assertThat(violationsOf(WriteRules.only_the_replica_runs_jobs))
        .contains("proposesThroughAJob(");
  }

  @Test
  void each_way_to_authorize_or_audit_is_detected() {
    assertThat(violationsOf(RequestRules.only_the_pipeline_authorizes_and_audits))
        .contains("Permission.isGrantedTo", "Acl.permits", "AuditLog.append");
  }

  @Test
  void a_server_that_knows_a_higher_module_is_detected() {
    assertThat(violationsOf(ModuleRules.modules_depend_only_on_lower_ones))
        .contains("client()", "feature()", "coreApi()");
  }

  @Test
  void state_that_knows_any_layer_around_it_is_detected() {
    assertThat(violationsOf(ModuleRules.a_feature_depends_inward))
        .contains("service()", "routes()", "otherFeature()");
  }
}
