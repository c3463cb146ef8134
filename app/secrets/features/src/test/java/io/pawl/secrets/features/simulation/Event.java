// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

/** What a run counts. The default seeds must produce each of these at least once. */
enum Event {
  // The operator's actions.
  KEY_ROTATED,
  TOKEN_REVOKED,
  PARENT_REVOKED,
  PRINCIPAL_DENIED,
  EXPIRING_TOKEN_ISSUED,

  // What members get back from the log.
  PROPOSAL_APPLIED,
  PROPOSAL_DEDUPLICATED,
  PROPOSAL_REFUSED,
  PROPOSAL_IN_DOUBT,
  PROPOSAL_WITHOUT_LEADER,
  STALE_AUTHORIZATION_REJECTED,
  STALE_KEY_REJECTED,
  CLONE_REJECTED,

  // What clients see.
  NO_RESPONSE,
  OUTCOME_UNKNOWN,
  CALL_SUCCEEDED,
  CALL_NOT_FOUND,
  CALL_CONFLICTED,
  CALL_DENIED,
  CALL_UNAVAILABLE,
  CALL_IN_DOUBT,

  // What the final state shows.
  IN_DOUBT_WRITE_APPLIED
}
