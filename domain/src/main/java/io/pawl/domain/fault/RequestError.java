// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The errors of requests between nodes, of their connections, and of the files that a node reads.
public enum RequestError implements Sentinel {
  TLS_REQUIRED(
      Kind.ENVIRONMENT,
      "Connections over a network require TLS on both sides.",
      "Give every node a certificate with `NodeBuilder.tls`. Give the command TLS"
          + " addresses, and --tls-ca, --tls-cert and --tls-key or PAWL_TLS_*. `pawl certs"
          + " generate` creates certificates. For a test on loopback addresses, you can call"
          + " `NodeBuilder.allowAnyLocalUserToDestroyData` instead."),
  CERTIFICATE_UNUSABLE(
      Kind.ENVIRONMENT,
      "A certificate, private key or CA file is unusable.",
      "Fix the file. It must be in PEM format, and a private key must be unencrypted."),
  REQUEST_MALFORMED(
      Kind.NOT_FOUND,
      "The node does not support this request.",
      "Check the address, and that the sender and the node run the same release."),
  SENTINEL_UNKNOWN(
      Kind.ENVIRONMENT,
      "A newer member reported an error that this version does not know.",
      "Upgrade this command or node to the version of the cluster."),
  FILE_UNREADABLE(
      Kind.ENVIRONMENT,
      "A file or directory could not be read.",
      "Check the path, its permissions and the disk, then retry."),
  NOT_PERMITTED(
      Kind.FORBIDDEN,
      "Permission denied.",
      "Use a certificate that permits the request. Pass an operator's to --tls-cert. Pass a"
          + " member's to `NodeBuilder.tls`: it must come from the members' CA, and have the"
          + " node's name as its common name.");

  private final Definition definition;

  RequestError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
