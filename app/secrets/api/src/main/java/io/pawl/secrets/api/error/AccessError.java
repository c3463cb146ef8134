// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of tokens, policies and mounts. */
public enum AccessError implements Sentinel {
  TOKEN_UNKNOWN(
      Kind.UNAUTHENTICATED,
      "The token is invalid, expired or revoked.",
      "Log in again, or ask an operator to run `pawl token create`."),
  TOKEN_NOT_FOUND(
      Kind.NOT_FOUND, "There is no such token.", "List token ids with `pawl token list`."),
  RULE_UNKNOWN(
      Kind.NOT_FOUND, "There is no such access rule.", "List the rules with `pawl access list`."),
  PRINCIPAL_UNKNOWN(
      Kind.NOT_FOUND,
      "There is no such person, application, role or group.",
      "See `pawl access list`. Name a person who has never signed in as auth/METHOD/sub:SUBJECT, and a new application or certificate as app:NAME. To deny either, use `pawl deny --new` (?new=true in the API), or --deny-new with `pawl init`."),
  PRINCIPAL_AMBIGUOUS(
      Kind.CONFLICT,
      "The name may mean several principals.",
      "Retry with the qualified name, which starts with auth/, app: or group:."),
  GRANT_CONFLICT(
      Kind.CONFLICT,
      "The change to a grant conflicts with another rule.",
      "Nothing has changed. `pawl access explain` shows the rules for a path."),
  PEOPLE_FULL(
      Kind.CONFLICT,
      "The login method has reached its limit for people.",
      "Retry in a minute, when Pawl has deleted the records of some people who are signed out. If it persists, ask an operator to revoke tokens or shorten their TTL."),
  POLICY_UNKNOWN(
      Kind.NOT_FOUND, "There is no such policy.", "List the policies with `pawl policy list`."),
  POLICIES_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for policies.",
      "Delete policies that are no longer used."),
  TOKENS_FULL(
      Kind.CONFLICT,
      "The principal has reached its limit for tokens.",
      "Reuse tokens instead of logging in for every request, revoke unused ones, or shorten their TTL."),
  TOKEN_NOT_RENEWABLE(
      Kind.INVALID, "The token cannot be renewed.", "Log in again, or create a new token."),
  MOUNT_UNKNOWN(
      Kind.NOT_FOUND,
      "There is no such mount.",
      "List the mounts with `pawl mount list` or `pawl auth list`."),
  MOUNT_CONFLICT(Kind.CONFLICT, "The mount path is in use.", "Choose another path."),
  MOUNTS_FULL(
      Kind.CONFLICT,
      "The cluster has reached its limit for mounts.",
      "Remove mounts that are no longer used."),
  LOGIN_METHOD_UNKNOWN(
      Kind.FORBIDDEN,
      "No login method is enabled at this path.",
      "Check the path. An operator can list the methods with `pawl auth list`, and add one with `pawl auth add`."),
  MOUNT_CHANGED(
      Kind.STALE,
      "A mount changed while the request was in flight. It had no effect.",
      "Retry the request.");

  private final Definition definition;

  AccessError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
