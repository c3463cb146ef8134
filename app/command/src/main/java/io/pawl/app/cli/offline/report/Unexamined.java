// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

/// The parts of a data directory that were not read. They are not damage, because Pawl leaves such
/// parts itself. But an attacker can hide anything in them, so no verdict covers them.
///
/// @param directories the other members, and the member's other stores. A member has a predecessor
///   during a repair, and a second store during a switch of engines. A node might use one of these
///   instead of the one that was read
/// @param tornSegments the log segments whose last entry is followed by an incomplete write
/// @param otherFiles the number of files of the kind [DiskFile.Kind#OTHER]
public record Unexamined(
    Bounded<String> directories, Bounded<String> tornSegments, long otherFiles) {}
