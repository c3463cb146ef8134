// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.secrets.plugin.deployment.Workstation.quote;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

/** A container that boots systemd, at the address that the installation guide gives its number. */
record Machine(Workstation workstation, int number) implements AutoCloseable {
  /** Creates the machines' network, which has no route out, and returns what deletes it. */
  static AutoCloseable createNetwork(Workstation workstation) {
    workstation.run(
        "podman network create --internal --disable-dns --subnet 10.0.0.0/24 --gateway 10.0.0.254 "
            + workstation.id());
    return () -> workstation.run("podman network rm " + workstation.id());
  }

  /** Without SYS_ADMIN, systemd would silently skip the unit's file system sandbox. */
  static Machine create(Workstation workstation, int number) {
    Machine machine = new Machine(workstation, number);
    workstation.run(
        """
        podman create --name %s --network %s --ip %s --systemd always --cap-add SYS_ADMIN \\
          --http-proxy=false --security-opt seccomp=unconfined %s /sbin/init
        """
            .formatted(
                machine.container(),
                workstation.id(),
                machine.address(),
                Setting.MACHINE_IMAGE.value()));
    return machine;
  }

  String node() {
    return "n" + number;
  }

  String address() {
    return "10.0.0." + number;
  }

  private String container() {
    return workstation.id() + "-" + number;
  }

  /** Returns once systemd accepts commands. */
  void boot() {
    workstation.run("podman start " + container());
    await(
        () -> "systemd has started on " + address(),
        () -> run("systemctl is-active basic.target || true").equals("active\n"));
  }

  /** Kills every process at once. */
  void crash() {
    workstation.run("podman kill %1$s; podman wait %1$s".formatted(container()));
  }

  /** Runs commands as root in its home directory, and asserts that each succeeds. */
  @CanIgnoreReturnValue
  String run(String commands) {
    return workstation.run(exec(commands));
  }

  /** Copies the release archive and its checksum to root's home directory. */
  void receiveRelease() {
    workstation.run("tar -c -C app/target . | " + exec("tar -x", "--interactive"));
  }

  /** Copies files from root's home directory on another machine. */
  void receive(Machine source, String files) {
    workstation.run(source.exec("tar -c " + files) + " | " + exec("tar -x", "--interactive"));
  }

  private String exec(String commands, String... options) {
    return "podman exec --workdir /root %s %s bash -c %s"
        .formatted(String.join(" ", options), container(), quote(Workstation.STRICT + commands));
  }

  @Override
  public void close() {
    workstation.run("podman rm --force --time 0 " + container());
  }
}
