// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A snapshot of a single node's volume. Unlike a copied data directory, a volume that is rolled
 * back in place cannot be detected, so the node forgets its writes and registers the same epochs
 * again.
 */
public record DiskImage(TestNode node, Path image) {
  /** Stops the node, takes an image, and starts the node again. */
  public static DiskImage of(TestNode node) throws IOException {
    node.stop();
    Path image = node.data.resolveSibling("image");
    TestDirectories.copy(node.memberDirectory(), image);
    node.start();
    return new DiskImage(node, image);
  }

  /** Restarts the node from this image. */
  public void rollBack() throws IOException {
    node.stop();
    TestDirectories.copy(image, node.memberDirectory());
    node.start();
  }
}
