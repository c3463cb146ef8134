// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import io.pawl.app.cli.command.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.IExitCodeGenerator;

/// A description of one member's data directory. It is also the JSON that `pawl inspect` prints.
///
/// - **It has no secret.** No component can hold a row's key, a value, or a key's bytes, even in
///   wrapped form. A "key" is always the ID of a data key.
/// - **Its size has a limit,** however many files, entries and rows there are. Neighboring entries
///   and pages are merged, and every other list that could grow is [Bounded].
/// - **Its strings come from the disk,** and so perhaps from an attacker. They have a limited
///   length and no control characters, but may contain markup.
///
/// @param directory the path that was inspected. The paths of files are relative to it
/// @param exposed the same with and without the KEK
/// @param decrypted empty without a KEK, or if the KEK decrypted nothing
/// @param unexamined what was not read, and so is neither described nor authenticated
/// @param problems what is damaged or could not be read. The other components describe the rest
public record DiskReport(
    String directory,
    Exposed exposed,
    Optional<Decrypted> decrypted,
    Unexamined unexamined,
    Bounded<ScanProblem> problems)
    implements IExitCodeGenerator {

  /// Fails if there is a problem. It also fails if another member or store was not read, although
  /// the disk may then be intact.
  @Override
  public int getExitCode() {
    return problems.isEmpty() && !unexamined.directories().isEmpty()
        ? ExitCode.REFUSED.code()
        : ScanProblem.exitCode(problems.items());
  }

  /// Returns paragraphs that say what was not examined, and what holds for the rest.
  public List<String> verdict() {
    return new Verdict(unexamined, decrypted.isPresent(), !problems.isEmpty()).paragraphs();
  }

  @Override
  public String toString() {
    return ReportText.of(this);
  }

  /// What a thief learns from the disk alone. None of it is authenticated.
  ///
  /// @param member empty if the directory has none
  /// @param files in the order of their paths
  /// @param log empty if the member has none, or if it cannot be read
  /// @param nonces the nonces in the log, by key and then by slot
  /// @param snapshots newest first
  /// @param store empty if the member has none, or if it cannot be opened
  public record Exposed(
      Optional<Member> member,
      Bounded<DiskFile> files,
      Optional<LogOutline> log,
      List<NonceLane> nonces,
      Bounded<Snapshot> snapshots,
      Optional<StoreOutline> store) {}

  /// What the KEK adds. All of it is authenticated, except for the names in the registry.
  ///
  /// @param kek the ID of the KEK that was given
  /// @param state the newest state that is intact, or else the intact part of the store. Empty if
  ///   neither the store nor a snapshot could be decrypted
  /// @param tree empty if the store's checkpoint could not be decrypted
  /// @param log the content of each of [LogOutline#spans], in the same order
  public record Decrypted(
      String kek, Optional<StateOutline> state, Optional<TreeShape> tree, List<SpanContent> log) {}

  /// The member that a directory holds.
  ///
  /// @param id the node's name and a random suffix, such as `n1-5f2a9c41`
  /// @param database the database ID
  public record Member(String id, String database) {}

  /// A snapshot, as its name and its unencrypted header describe it.
  ///
  /// @param index the last log entry that it includes
  /// @param key the storage key that encrypts it
  /// @param kek the ID of the KEK that wraps that key
  public record Snapshot(String path, long index, long bytes, long key, String kek) {}
}
