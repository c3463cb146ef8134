// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.markdown.Page;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the installation guide on three machines, and operates them from a fourth. */
@Tag("deployment")
final class SystemdClusterTest {
  private static final String CONFIGURATION = "/etc/pawl/pawl.conf";
  private static final ResourceStack resources = new ResourceStack();

  private static Machine operator;
  private static List<Machine> members;

  @BeforeAll
  static void install(@TempDir Path home) {
    Workstation workstation = new Workstation(home, Map.of());
    resources.add(Machine.createNetwork(workstation));
    operator = unpack(workstation, 100);
    members = List.of(unpack(workstation, 1), unpack(workstation, 2), unpack(workstation, 3));

    operator.run(installGuide("pawl kek generate"));
    for (Machine member : members) {
      member.run(
          "sed -i -E '/^node /s/n1/%s/; /^(listen|http) /s/10.0.0.1/%s/' %s"
              .formatted(member.node(), member.address(), CONFIGURATION));
      installKeys(member);
      member.run(installGuide("systemctl enable"));
    }
    String output =
        operator.run(installGuide("pawl init") + "printf %s s3cret | pawl put secret/db");
    members.forEach(SystemdClusterTest::awaitReady);
    for (Machine member : members) {
      member.run(Workstation.assignDatabaseId(output) + installGuide("DATABASE"));
    }
  }

  private static Machine unpack(Workstation workstation, int number) {
    Machine machine = resources.add(Machine.create(workstation, number));
    machine.boot();
    machine.receiveRelease();
    machine.run(installGuide("tar -xzf"));
    return machine;
  }

  private static void installKeys(Machine member) {
    member.receive(operator, "kek certs/{ca.pem,members-ca.pem,%s.*}".formatted(member.node()));
    member.run(installGuide("/etc/pawl/tls.key").replace("n1", member.node()));
  }

  @AfterEach
  void assertThatTheClusterServes() {
    members.forEach(SystemdClusterTest::awaitReady);
    String exports =
        installGuide("pawl init")
            .lines()
            .filter(line -> line.startsWith("export "))
            .collect(Collectors.joining("\n"));

    assertThat(operator.run(exports + "\npawl get secret/db")).isEqualTo("s3cret");
  }

  @AfterAll
  static void deleteMachines() {
    resources.close();
  }

  @Test
  void the_node_runs_in_the_sandbox_of_the_unit() {
    Machine member = members.get(0);
    String process = "/proc/" + property(member, "MainPID");

    assertThat(member.run("cat " + process + "/status"))
        .contains("Name:\tjava", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1", "Seccomp:\t2")
        .doesNotContain("Uid:\t0");
    assertThat(member.run("cat " + process + "/mountinfo")).contains(" / / ro,");
  }

  @Test
  void the_class_data_archive_is_used() {
    assertThat(operator.run(installGuide("-Xlog:class+load"))).contains("shared objects file");
  }

  @Test
  void a_restart_returns_only_once_the_member_is_ready() {
    for (Machine member : members) {
      member.run("systemctl restart pawl\n" + readinessCheck(member));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "s|^backup-keep|backup-kep|, backup-kep",
    "s|^backup-keep = 8|backup-keep = eight|, eight",
    "s|/etc/pawl/kek|/etc/pawl/keg|, /etc/pawl/keg",
    "s|/var/lib/pawl/data|/srv/data|, DIRECTORY_UNWRITABLE",
    "s|^database = .*|database = 0123456789abcdef|, DATABASE_MISMATCH",
  })
  void a_restart_fails_on_a_broken_configuration(String edit, String reason) {
    Machine member = members.get(1);
    member.run("sed --in-place=.correct '%s' %s".formatted(edit, CONFIGURATION));
    try {
      member.run("! systemctl restart pawl");

      await(() -> journal(member), () -> journal(member).contains(reason));
    } finally {
      member.run("mv %1$s.correct %1$s; systemctl restart pawl".formatted(CONFIGURATION));
    }
  }

  @Test
  void a_stopped_cluster_can_be_started_one_member_after_another() {
    members.forEach(member -> member.run("systemctl stop pawl"));
    assertThat(members).allMatch(member -> property(member, "Result").equals("success"));

    members.forEach(member -> member.run("systemctl start pawl"));
  }

  @Test
  void a_node_without_its_data_has_not_started() {
    Machine member = members.get(0);
    members.forEach(it -> it.run("systemctl stop pawl"));
    member.run("sed --in-place=.correct 's|/pawl/data|/pawl/typo|' " + CONFIGURATION);
    try {
      member.run("systemctl start --no-block pawl");

      await(
          () -> journal(member),
          () -> property(member, "StatusText").contains("Waiting to join database"));
      assertThat(property(member, "ActiveState")).isEqualTo("activating");
    } finally {
      member.run(
          "mv %1$s.correct %1$s; systemctl restart --no-block pawl".formatted(CONFIGURATION));
      members.forEach(it -> it.run("systemctl start --no-block pawl"));
    }
  }

  @Test
  void a_node_does_not_start_if_its_volume_fails_to_mount() {
    Machine member = members.get(2);
    member.run(
        """
        systemctl stop pawl
        printf '[Mount]\\nWhat=/missing.img\\nWhere=/var/lib/pawl/data\\nType=ext4\\n' \\
          >/run/systemd/system/var-lib-pawl-data.mount
        systemctl daemon-reload
        """);
    try {
      assertThat(member.run("! systemctl start pawl")).contains("dependency");
    } finally {
      member.run("rm /run/systemd/system/*.mount; systemctl daemon-reload; systemctl start pawl");
    }
  }

  @Test
  void systemd_restarts_a_killed_node() {
    Machine member = members.get(2);
    String restarts = property(member, "NRestarts");

    member.run("kill -KILL " + property(member, "MainPID"));

    await(() -> journal(member), () -> !property(member, "NRestarts").equals(restarts));
  }

  @Test
  void the_cluster_returns_when_its_machines_boot() {
    members.forEach(Machine::crash);

    members.forEach(Machine::boot);

    members.forEach(SystemdClusterTest::awaitReady);
  }

  @Test
  void a_renewed_certificate_takes_effect_without_a_restart() {
    Machine member = members.get(0);
    String process = property(member, "MainPID");
    String before = operator.run("cat certs/n1.pem");

    operator.run(installGuide("pawl certs renew"));
    installKeys(member);

    String renewed = operator.run("cat certs/n1.pem");
    assertThat(renewed).isNotEqualTo(before);
    await(
        () -> journal(member),
        () -> member.run(readinessCheck(member) + " --write-out %{certs}").contains(renewed));
    assertThat(property(member, "MainPID")).isEqualTo(process);
  }

  private static String installGuide(String excerpt) {
    return Page.read(Path.of("docs/secrets/install.md")).commandsWith(excerpt);
  }

  private static String readinessCheck(Machine member) {
    return "curl -sS --fail-with-body --cacert /etc/pawl/members-ca.pem https://%s:8000/readyz"
        .formatted(member.address());
  }

  private static void awaitReady(Machine member) {
    String check = readinessCheck(member) + " &>/dev/null || echo unready";
    await(() -> journal(member), () -> member.run(check).isEmpty());
  }

  private static String property(Machine member, String name) {
    return member.run("systemctl show pawl --value --property " + name).strip();
  }

  private static String journal(Machine member) {
    return member.run("journalctl --unit pawl --lines 50");
  }
}
