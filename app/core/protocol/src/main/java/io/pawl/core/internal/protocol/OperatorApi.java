// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

/// The JSON bodies for upgrades, recoveries and backups, and the header that identifies a node. See
/// [Api] for the conventions.
public final class OperatorApi {
  /// Every response of a node has this header. The `pawl` command refuses any other server.
  public static final String NODE_HEADER = "Pawl-Application";

  private OperatorApi() {}

  /// The cluster version after an upgrade, and whether this request raised it.
  public record Upgraded(int clusterVersion, boolean raised) {}

  /// The id of a recovered cluster.
  public record Recovered(String cluster) {}

  /// A backup that is ready to be downloaded, in chunks, from the member that wrote it.
  ///
  /// @param id identifies the backup in `GET /v1/backup?id=ID&from=BYTE`
  public record Backup(String id, long length) {}
}
