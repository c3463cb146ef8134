// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/// The name that an operator gives to a node. It must be well-formed Unicode, because UTF-8 encodes
/// every lone surrogate as a question mark, which could give two names the same id.
///
/// In the library, a writer also has 31 fallback names, such as `alpha#1`, for use after a slot
/// collision.
public record NodeName(String value) {
  /// The number of names per writer, including its fallback names.
  public static final int MAX_NAMES = 32;

  public NodeName {
    checkArgument(!value.isEmpty(), "A node name must not be empty.");
    checkArgument(UTF_8.newEncoder().canEncode(value), "A node name must be well-formed Unicode.");
  }

  /// The name to use after the given number of slot collisions: `alpha`, then `alpha#1`, `alpha#2`,
  /// `alpha#4` and so on.
  ///
  /// The suffix doubles because FNV preserves patterns: if `alpha#1` collides with `pod-1`, then
  /// `alpha#2` to `alpha#99` collide with `pod-2` to `pod-99`.
  public NodeName afterCollisions(int collisions) {
    checkArgument(
        collisions >= 0 && collisions < MAX_NAMES,
        "A writer has %s names, so there is no fallback name %s.",
        MAX_NAMES,
        collisions);
    return collisions == 0 ? this : new NodeName(value + "#" + (1 << (collisions - 1)));
  }

  ByteBuffer utf8() {
    return UTF_8.encode(value);
  }
}
