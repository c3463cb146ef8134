// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of the login methods. */
public enum LoginError implements Sentinel {
  LOGIN_FAILED(
      Kind.INVALID,
      "The login method did not accept the credential.",
      "If this persists, ask an operator to check the role and the login method."),
  LOGIN_DENIED(
      Kind.FORBIDDEN,
      "Kubernetes or the role did not accept the service account token.",
      "Check the token's account, audience and expiry. Without a reviewer token, the account needs the cluster role system:auth-delegator."),
  ROLE_UNKNOWN(
      Kind.NOT_FOUND,
      "The login method has no such role or configuration.",
      "List the roles with `pawl role list METHOD`."),
  ROLES_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for roles.",
      "Delete roles that are no longer used."),
  SECRET_ID_UNKNOWN(
      Kind.NOT_FOUND,
      "The role has no such secret ID.",
      "List the accessors with `pawl api list auth/METHOD/role/NAME/secret-id`."),
  SECRET_IDS_FULL(
      Kind.CONFLICT,
      "The role has reached its limit for secret IDs.",
      "Destroy unused secret IDs, or give the role a secret_id_ttl."),
  PROVIDER_UNAVAILABLE(
      Kind.DEPENDENCY_FAILED,
      "The identity provider of a login method could not be consulted.",
      "Retry. If this persists, check that every member can reach the provider, and the method's settings in `pawl auth config`.");

  private final Definition definition;

  LoginError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
