// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the image, and runs it with a read-only root file system and no capabilities. */
@Tag("deployment")
final class ImageTest {
  private static Workstation workstation;
  private static String container;

  @BeforeAll
  static void build(@TempDir Path home) {
    workstation = new Workstation(home, Map.of());
    container = workstation.id();
    workstation.run(workstation.kubernetesGuide("docker build"));
  }

  @AfterEach
  void endTrial() {
    workstation.run(workstation.kubernetesGuide("docker rm"));
  }

  @Test
  void a_locked_down_node_stops_on_sigterm_and_keeps_its_data() {
    workstation.run(workstation.kubernetesGuide("docker run"));
    assertThat(exec("cat /proc/1/status"))
        .contains("Name:\tjava", "Uid:\t10001", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1");
    assertThat(exec("cat /proc/1/maps")).containsPattern("/opt/pawl-.*/lib/classes-.*\\.jsa");

    workstation.run("docker stop -t 60 " + container);
    assertThat(workstation.run("docker wait " + container)).as("the exit code").isEqualTo("143\n");
    workstation.run("docker start " + container);

    assertThat(exec("pawl get secret/db --timeout 2m")).isEqualTo("s3cret");
  }

  /** Mounts no volume, which would hide the image's own directory. */
  @Test
  void the_user_can_write_to_its_home_and_data_directories() {
    String image = workstation.run("docker images --quiet " + workstation.repository()).strip();

    workstation.run(
        "docker run --rm --entrypoint bash " + image + " -c 'touch ~/file /var/lib/pawl/file'");
  }

  @ParameterizedTest
  @CsvSource({
    "/tmp:exec, /tmp:noexec, NATIVE_LIBRARY_UNAVAILABLE, ROCKSDB_SHAREDLIB_DIR",
    "/tmp:exec, /tmp:ro, NATIVE_LIBRARY_UNAVAILABLE, ROCKSDB_SHAREDLIB_DIR",
    "/var/lib/pawl, /srv, DIRECTORY_UNWRITABLE, /srv",
  })
  void a_node_with_an_unusable_directory_exits_and_says_why(
      String correct, String mistake, String sentinel, String hint) {
    String trial = workstation.kubernetesGuide("docker run").replace(correct, mistake);

    workstation.run(trial.substring(0, trial.indexOf("docker exec")));

    assertThat(workstation.run("docker wait " + container)).isNotEqualTo("0\n");
    assertThat(workstation.run("docker logs " + container)).contains(sentinel, hint);
  }

  @Test
  void the_advice_for_an_unusable_temporary_directory_works() {
    String advice = "/tmp:noexec --env ROCKSDB_SHAREDLIB_DIR=/home/pawl";

    workstation.run(workstation.kubernetesGuide("docker run").replace("/tmp:exec", advice));

    assertThat(exec("pawl get secret/db")).isEqualTo("s3cret");
  }

  private static String exec(String command) {
    return workstation.run("docker exec " + container + " " + command);
  }
}
