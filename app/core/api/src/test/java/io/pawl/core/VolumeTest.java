// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.Programs;
import io.pawl.domain.key.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tells a data directory from its copies on newly formatted volumes, which hand out the same inode
/// numbers in the same order. Mounting them requires root.
@Tag("external")
@EnabledOnOs(value = LINUX, disabledReason = "Needs loop devices")
final class VolumeTest {
  @TempDir Path home;

  @AfterEach
  void unmount() {
    run("for volume in */; do umount $volume || true; done");
  }

  /// Small inodes have timestamps in whole seconds.
  @ParameterizedTest
  @ValueSource(ints = {256, 128})
  void a_volume_that_is_mounted_elsewhere_and_given_to_another_group_is_no_copy(int inodeSize)
      throws IOException {
    mountNewVolume("a", inodeSize);
    createMember("a");

    run("umount a");
    mountNewVolume("takes-over-the-device", inodeSize);
    run("mkdir b; mount -o loop a.img b");
    run("chgrp -R 2000 b; chmod -R g+rwX b; find b -type d -exec chmod g+s {} +");

    assertThat(isCopy("b")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp -a", "rsync -a"})
  void a_copy_on_a_new_volume_is_detected_and_so_is_a_copy_of_its_successor(String copy)
      throws IOException {
    mountNewVolume("a", 256);
    mountNewVolume("b", 256);
    mountNewVolume("c", 256);
    createMember("a");

    run(copy + " a/data b");
    assertThat(isCopy("b")).isTrue();

    createMember("b");
    assertThat(isCopy("b")).isFalse();
    run(copy + " b/data c");
    assertThat(isCopy("c")).isTrue();
  }

  @Test
  void a_copy_that_is_restored_in_place_of_the_original_is_detected() throws IOException {
    mountNewVolume("a", 256);
    createMember("a");

    run("cp -a a/data a/saved; rm -r a/data; cp -a a/saved a/data");

    assertThat(isCopy("a")).isTrue();
  }

  private void mountNewVolume(String name, int inodeSize) {
    run(
        "mkfs.ext4 -q -b 4096 -I %2$d %1$s.img 64M; mkdir %1$s; mount -o loop %1$s.img %1$s"
            .formatted(name, inodeSize));
  }

  private void createMember(String volume) throws IOException {
    try (DataDirectory directory = open(volume)) {
      MemberIdentity member = directory.members().allocate(new ClusterId(1, 2), true);
      directory.members().writeManifest(member);
      var engine = Engines.named("mvstore");
      engine.open(directory.filesOf(member).storeDirectory()).close();
      directory.members().writeManifest(member.acceptedAt(member.listen()));
    }
  }

  private boolean isCopy(String volume) throws IOException {
    try (DataDirectory directory = open(volume)) {
      assertThat(directory.manifest().member()).isPresent();
      return directory.isCopy();
    }
  }

  private DataDirectory open(String volume) {
    return DataDirectories.open(home.resolve(volume).resolve("data"));
  }

  private void run(String script) {
    Programs.run("sh", "-ec", "cd \"$0\"; " + script, home);
  }
}
