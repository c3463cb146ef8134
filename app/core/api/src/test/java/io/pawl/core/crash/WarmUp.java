// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.crash;

import io.pawl.core.KekSource;
import io.pawl.core.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Loads the classes that the steps need, so that the startup cache can archive them.
final class WarmUp {
  private WarmUp() {}

  public static void main(String[] args) throws IOException {
    Path home = Files.createDirectories(Path.of(args[0]));
    Path kek = home.resolve("kek");
    KekSource.generate(kek);
    Site site = Site.withFreePorts(home, kek, "mvstore");
    String id = site.standalone().create();
    Step.rekey(site.standalone());
    try (Node first = site.member(Site.FIRST, id).start();
        Node joiner = site.member(Site.JOINER, id).store("rocksdb").start()) {
      Step.awaitBothMembers(first);
      Step.awaitBothMembers(joiner);
    }
  }
}
