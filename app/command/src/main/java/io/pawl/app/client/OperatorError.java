// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/// The errors that the client detects itself. No node reports them.
public enum OperatorError implements Sentinel {
  CLUSTER_SPLIT(
      Kind.CONFLICT,
      "The addresses belong to different clusters.",
      "If an address is wrong, correct --addr. Otherwise, decide which cluster to keep, and stop the nodes of the other."
          + " Start them with the kept database's ID and empty data directories. Keep their old ones, which may have writes that the kept cluster lacks."),
  MEMBER_UNKNOWN(
      Kind.NOT_FOUND, "There is no such member.", "List the members with `pawl members list`."),
  TLS_FAILED(
      Kind.ENVIRONMENT,
      "The TLS handshake failed.",
      "Pass the members' CA with --tls-ca, and use a host that the node's certificate names."
          + " The certificate in --tls-cert must be current, and from the same CA:"
          + " `pawl certs generate` issues one with --operator."
          + " Also check that --addr has the HTTP port, and not Raft's.");

  private final Definition definition;

  OperatorError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
