// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.stream.Stream;

/// The KEK that wraps a key ring, and those that wrapped it before.
///
/// @param former the KEKs that have been replaced, newest first. None can become current again
/// @param unreleased how many of them, from the start of the list, a member's files may still need
public record KekHistory(KekId current, List<KekId> former, int unreleased) {
  /// Older KEKs are forgotten.
  public static final int MAX_FORMER = 64;

  public KekHistory {
    former = List.copyOf(former);
    checkArgument(former.size() <= MAX_FORMER, "Too many former KEKs: %s.", former.size());
    checkArgument(!former.contains(current), "KEK %s is both current and former.", current);
    checkArgument(unreleased >= 0 && unreleased <= former.size(), "Invalid count %s.", unreleased);
  }

  public static KekHistory startingWith(KekId first) {
    return new KekHistory(first, List.of(), 0);
  }

  /// The former KEKs that must be kept, because a member's files may still need them.
  public List<KekId> stillNeeded() {
    return former.subList(0, unreleased);
  }

  /// The former KEKs that only earlier backups need.
  public List<KekId> released() {
    return former.subList(unreleased, former.size());
  }

  /// Makes another KEK current. Has no effect if that KEK is current already, or is a former one.
  public KekHistory replacedBy(KekId next) {
    if (next.equals(current) || former.contains(next)) {
      return this;
    }
    List<KekId> extended =
        Stream.concat(Stream.of(current), former.stream()).limit(MAX_FORMER).toList();
    return new KekHistory(next, extended, Math.min(unreleased + 1, MAX_FORMER));
  }

  /// This history once no member's files need a former KEK.
  public KekHistory withAllReleased() {
    return new KekHistory(current, former, 0);
  }
}
