// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The name that an operator gives to a node. It must be well-formed Unicode, because UTF-8 encodes
 * every lone surrogate as a question mark, which could give two names the same id.
 *
 * <p>A writer also has 31 fallback names, such as {@code alpha#1}, for use after a slot collision.
 */
public record NodeName(String value) {
  /** The number of names per writer, including its fallback names. */
  public static final int MAX_NAMES = 32;

  public NodeName {
    checkArgument(!value.isEmpty(), "A node name must not be empty.");
    checkArgument(isUnicode(value), "A node name must be well-formed Unicode.");
  }

  /**
   * Validates a writer name that a user has chosen.
   *
   * @throws IllegalArgumentException if it could be a fallback name of another writer
   */
  public NodeName forWriter() {
    checkArgument(
        !isFallbackName(), "Names that end with # and a number are reserved as fallback names.");
    return this;
  }

  private boolean isFallbackName() {
    int mark = value.lastIndexOf('#');
    String number = value.substring(mark + 1);
    return mark > 0
        && !number.isEmpty()
        && number.chars().allMatch(digit -> digit >= '0' && digit <= '9');
  }

  /**
   * The name to use after the given number of slot collisions: {@code alpha}, then {@code alpha#1},
   * {@code alpha#2}, {@code alpha#4} and so on.
   *
   * <p>The suffix doubles because FNV preserves patterns: if {@code alpha#1} collides with {@code
   * pod-1}, then {@code alpha#2} to {@code alpha#99} collide with {@code pod-2} to {@code pod-99}.
   */
  public NodeName afterCollisions(int collisions) {
    checkArgument(
        collisions >= 0 && collisions < MAX_NAMES,
        "A writer has %s names, so there is no fallback name %s.",
        MAX_NAMES,
        collisions);
    return collisions == 0 ? this : new NodeName(value + "#" + (1 << (collisions - 1)));
  }

  /** Whether the id belongs to this name or one of its fallback names. */
  public boolean owns(NodeId node) {
    return nameOf(node).isPresent();
  }

  /** Finds the name or fallback name that has this id. */
  public Optional<NodeName> nameOf(NodeId node) {
    return IntStream.range(0, MAX_NAMES)
        .mapToObj(this::afterCollisions)
        .filter(name -> NodeId.of(name).equals(node))
        .findFirst();
  }

  ByteBuffer utf8() {
    return StandardCharsets.UTF_8.encode(value);
  }

  private static boolean isUnicode(String value) {
    return StandardCharsets.UTF_8.newEncoder().canEncode(CharBuffer.wrap(value));
  }
}
