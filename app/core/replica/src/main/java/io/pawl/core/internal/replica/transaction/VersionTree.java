// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.wire.Bytes;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The old versions of rows, sorted by key and then by age. One thread changes the tree, while any
 * number of threads search it without a lock.
 *
 * <p>A reader needs only the versions that were replaced after its own state. While an older reader
 * is open, those are a small part of all versions, and a sorted map would make it step over the
 * rest. This is therefore an AVL tree in which each node knows the newest version below it, so that
 * a search skips whole subtrees. Nodes are immutable, and a change copies the path to the root.
 */
final class VersionTree {
  private final Comparator<Bytes> order;
  private volatile @Nullable Node root;

  /**
   * A row as it was before a change.
   *
   * @param replacedBy the number of the first state that no longer has this version
   * @param row empty if the row did not exist
   * @param bytes the memory that this version is estimated to take
   */
  record Version(Bytes key, long replacedBy, Optional<Bytes> row, int bytes) {}

  /** A version, and a summary of its whole subtree. */
  private record Node(
      @Nullable Node left,
      Version version,
      @Nullable Node right,
      int height,
      long oldest,
      long newest,
      int bytes) {

    static Node of(@Nullable Node left, Version version, @Nullable Node right) {
      return new Node(
          left,
          version,
          right,
          1 + Math.max(heightOf(left), heightOf(right)),
          Math.min(version.replacedBy(), Math.min(oldestOf(left), oldestOf(right))),
          Math.max(version.replacedBy(), Math.max(newestOf(left), newestOf(right))),
          version.bytes() + bytesOf(left) + bytesOf(right));
    }
  }

  /**
   * @param order must agree with the natural order of keys. A test counts its calls
   */
  VersionTree(Comparator<Bytes> order) {
    this.order = order;
  }

  int bytes() {
    return bytesOf(root);
  }

  /** The first state that has replaced any version here, or {@code Long.MAX_VALUE} if none has. */
  long oldest() {
    return oldestOf(root);
  }

  /** Returns the version that a row had in a state, if a later state has replaced it. */
  Optional<Version> find(Bytes key, long state) {
    Version found = null;
    Node node = root;
    while (node != null && node.newest() > state) {
      int comparison = order.compare(node.version().key(), key);
      boolean isMatch = comparison == 0 && node.version().replacedBy() > state;
      if (isMatch) {
        found = node.version();
      }
      node = isMatch || comparison > 0 ? node.left() : node.right();
    }
    return Optional.ofNullable(found);
  }

  /** Returns the first key of a range that has changed after one state, and by another. */
  Optional<Bytes> firstChanged(Range<Bytes> range, Direction direction, long after, long by) {
    return firstChanged(root, range, direction, after, by);
  }

  private Optional<Bytes> firstChanged(
      @Nullable Node node, Range<Bytes> range, Direction direction, long after, long by) {
    if (node == null || node.newest() <= after || node.oldest() > by) {
      return Optional.empty();
    }
    Version version = node.version();
    if (order.compare(version.key(), range.lowerEndpoint()) < 0) {
      return firstChanged(node.right(), range, direction, after, by);
    }
    if (order.compare(version.key(), range.upperEndpoint()) >= 0) {
      return firstChanged(node.left(), range, direction, after, by);
    }
    boolean isAscending = direction == Direction.ASCENDING;
    Optional<Bytes> earlier =
        firstChanged(isAscending ? node.left() : node.right(), range, direction, after, by);
    if (earlier.isPresent()) {
      return earlier;
    }
    return after < version.replacedBy() && version.replacedBy() <= by
        ? Optional.of(version.key())
        : firstChanged(isAscending ? node.right() : node.left(), range, direction, after, by);
  }

  /** Adds a version, which must be at least as new as all others. */
  void add(Version version) {
    root = with(root, version);
  }

  private Node with(@Nullable Node node, Version added) {
    if (node == null) {
      return Node.of(null, added, null);
    }
    return order.compare(added.key(), node.version().key()) < 0
        ? balance(with(node.left(), added), node.version(), node.right())
        : balance(node.left(), node.version(), with(node.right(), added));
  }

  /** Removes the versions that this state or an earlier one has replaced. */
  void removeReplacedBy(long state) {
    root = newerThan(root, state);
  }

  private static @Nullable Node newerThan(@Nullable Node node, long state) {
    if (node == null || node.newest() <= state) {
      return null;
    }
    if (node.oldest() > state) {
      return node;
    }
    Node left = newerThan(node.left(), state);
    Node right = newerThan(node.right(), state);
    return node.version().replacedBy() > state
        ? join(left, node.version(), right)
        : concat(left, right);
  }

  /** Joins two trees that have no version between them. */
  private static @Nullable Node concat(@Nullable Node left, @Nullable Node right) {
    return right == null ? left : join(concat(left, right.left()), right.version(), right.right());
  }

  /** Builds a balanced tree from subtrees of any heights. */
  private static Node join(@Nullable Node left, Version middle, @Nullable Node right) {
    if (left != null && left.height() > heightOf(right) + 1) {
      return balance(left.left(), left.version(), join(left.right(), middle, right));
    }
    if (right != null && right.height() > heightOf(left) + 1) {
      return balance(join(left, middle, right.left()), right.version(), right.right());
    }
    return Node.of(left, middle, right);
  }

  /** Builds a balanced tree from subtrees whose heights differ by at most two. */
  private static Node balance(@Nullable Node left, Version middle, @Nullable Node right) {
    if (left != null && left.height() > heightOf(right) + 1) {
      boolean leansInward = heightOf(left.right()) > heightOf(left.left());
      return rotateRight(Node.of(leansInward ? rotateLeft(left) : left, middle, right));
    }
    if (right != null && right.height() > heightOf(left) + 1) {
      boolean leansInward = heightOf(right.left()) > heightOf(right.right());
      return rotateLeft(Node.of(left, middle, leansInward ? rotateRight(right) : right));
    }
    return Node.of(left, middle, right);
  }

  private static Node rotateLeft(Node node) {
    Node pivot = requireNonNull(node.right());
    return Node.of(
        Node.of(node.left(), node.version(), pivot.left()), pivot.version(), pivot.right());
  }

  private static Node rotateRight(Node node) {
    Node pivot = requireNonNull(node.left());
    return Node.of(
        pivot.left(), pivot.version(), Node.of(pivot.right(), node.version(), node.right()));
  }

  private static int heightOf(@Nullable Node node) {
    return node == null ? 0 : node.height();
  }

  private static long oldestOf(@Nullable Node node) {
    return node == null ? Long.MAX_VALUE : node.oldest();
  }

  private static long newestOf(@Nullable Node node) {
    return node == null ? Long.MIN_VALUE : node.newest();
  }

  private static int bytesOf(@Nullable Node node) {
    return node == null ? 0 : node.bytes();
  }
}
