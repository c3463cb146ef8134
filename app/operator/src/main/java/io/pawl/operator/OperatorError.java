// SPDX-License-Identifier: Apache-2.0
package io.pawl.operator;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors that the client detects itself. No node reports them. */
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
      "The client must trust the CA of the port's certificate, and use a host that it names. A client"
          + " certificate must be current, and from the clients' CA, or for an application, the members' CA."
          + " `pawl certs generate` issues the first kind with --operator, and the second with --application-operator."
          + " Also check that the port is the HTTP port, and not Raft's.");

  private final Definition definition;

  OperatorError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
