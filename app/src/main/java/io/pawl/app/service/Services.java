// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import io.pawl.app.service.auth.AccessService;
import io.pawl.app.service.auth.AppRoleService;
import io.pawl.app.service.auth.JwtLogin;
import io.pawl.app.service.auth.KubernetesLogin;
import io.pawl.app.service.auth.PolicyService;
import io.pawl.app.service.auth.RoleService;
import io.pawl.app.service.auth.TokenService;
import io.pawl.app.service.cluster.BackupService;
import io.pawl.app.service.cluster.CompactionService;
import io.pawl.app.service.cluster.MembershipService;
import io.pawl.app.service.cluster.StatusService;
import io.pawl.app.service.cluster.UpgradeService;
import io.pawl.app.service.keys.KeyService;
import io.pawl.app.service.keys.RetirementService;
import io.pawl.app.service.keys.WriterService;
import io.pawl.app.service.mounts.MountService;
import io.pawl.app.service.transit.TransitKeyService;
import io.pawl.app.service.transit.TransitService;
import io.pawl.app.service.values.ValueReads;
import io.pawl.app.service.values.ValueWrites;

/** Every use case that a member of a cluster offers. */
public record Services(
    ValueReads reads,
    ValueWrites writes,
    TransitService transit,
    TransitKeyService transitKeys,
    KeyService keys,
    RetirementService retirement,
    WriterService writers,
    TokenService tokens,
    AccessService access,
    PolicyService policies,
    MountService mounts,
    RoleService roles,
    AppRoleService appRoles,
    JwtLogin jwt,
    KubernetesLogin kubernetes,
    StatusService status,
    MembershipService membership,
    CompactionService compaction,
    UpgradeService upgrades,
    BackupService backups) {}
