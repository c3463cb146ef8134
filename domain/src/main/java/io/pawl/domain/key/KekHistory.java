// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.stream.Stream;

/// The key encryption key (KEK) that wraps a key ring, and those that wrapped it before.
///
/// After a KEK is replaced, the members' old files still hold keys that it wrapped. It is
/// *released* once they have erased those files.
///
/// @param former the last [#MAX_FORMER] KEKs that were replaced, newest first. A KEK cannot become
///   current again while it is in this list
/// @param unreleasedCount how many of them, from the start of the list, have not been released yet
public record KekHistory(KekId current, List<KekId> former, int unreleasedCount) {
  /// Older KEKs are forgotten.
  public static final int MAX_FORMER = 64;

  public KekHistory {
    former = List.copyOf(former);
    checkArgument(former.size() <= MAX_FORMER, "Too many former KEKs: %s.", former.size());
    checkArgument(!former.contains(current), "KEK %s is both current and former.", current);
    checkArgument(
        unreleasedCount >= 0 && unreleasedCount <= former.size(),
        "Invalid count %s.",
        unreleasedCount);
  }

  public static KekHistory startingWith(KekId first) {
    return new KekHistory(first, List.of(), 0);
  }

  /// The former KEKs that must be kept, because a member's files may still need them.
  public List<KekId> stillNeeded() {
    return former.subList(0, unreleasedCount);
  }

  /// The former KEKs that only earlier backups need.
  public List<KekId> released() {
    return former.subList(unreleasedCount, former.size());
  }

  /// Makes another KEK current. Has no effect if that KEK is current already, or is a former one.
  ///
  /// A full history forgets its oldest KEK, even an unreleased one, which [#stillNeeded] then
  /// omits. That takes dozens of replacements in a row that are all interrupted before their
  /// release.
  public KekHistory replacedBy(KekId next) {
    if (next.equals(current) || former.contains(next)) {
      return this;
    }
    List<KekId> extended =
        Stream.concat(Stream.of(current), former.stream()).limit(MAX_FORMER).toList();
    return new KekHistory(next, extended, Math.min(unreleasedCount + 1, MAX_FORMER));
  }

  /// This history once no member's files need a former KEK.
  public KekHistory withAllReleased() {
    return new KekHistory(current, former, 0);
  }
}
