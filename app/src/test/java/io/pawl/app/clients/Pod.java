// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.clients;

import static io.pawl.ports.testkit.Deadline.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import io.pawl.app.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stands in for the kubelet and the container runtime: runs a pod from the API server as processes
 * in their own mount and network namespaces. The command, environment, user, volumes and probes all
 * come from the pod's specification. Requires root.
 */
final class Pod implements AutoCloseable {
  private final Host host;
  private final Manifest pod;
  private final Manifest container;
  private final String address;
  private final Path directory;
  private final Shell.Job sidecar;
  private final Shell.Job job;

  /**
   * What the pods share.
   *
   * @param shell its directory holds the persistent volumes
   * @param image an unpacked distribution
   */
  record Host(Kubernetes api, Shell shell, PodNetwork network, Path image) {}

  /** Starts the pod with a new IP address. Its DNS name does not resolve yet. */
  Pod(Host host, Manifest pod) throws IOException {
    this.host = host;
    this.pod = pod;
    this.container = pod.named("spec.containers", "pawl");
    this.address = host.network().allocateAddress();
    this.directory = Files.createDirectory(host.shell().home().resolve(address));
    Manifest copier = pod.named("spec.initContainers", "copy-tls");
    this.sidecar = start(copier, /* network= */ "");
    try {
      awaitSidecar(copier);
      this.job = start(container, host.network().connect(address));
    } catch (IOException | RuntimeException | AssertionError e) {
      sidecar.close();
      throw e;
    }
  }

  private void awaitSidecar(Manifest spec) {
    String probe =
        "nsenter --mount --root --target %d %s && echo started || true"
            .formatted(
                sidecar.process().pid(),
                spec.list("startupProbe.exec.command").stream()
                    .map(word -> "'" + word.json() + "'")
                    .collect(joining(" ")));
    await(sidecar::output, () -> host.shell().run(probe).endsWith("started\n"));
  }

  private Shell.Job start(Manifest spec, String network) throws IOException {
    StringBuilder script = new StringBuilder(network).append(mountImage());
    for (Manifest mount : spec.list("volumeMounts")) {
      script.append(mountVolume(mount));
    }
    if (spec.isTrue("securityContext.readOnlyRootFilesystem")) {
      script.append("mount -o remount,ro root\n");
    }
    Files.writeString(directory.resolve("start"), script.append(execute(spec)));
    return host.shell().start("cd %s; exec unshare --mount --net bash -e start".formatted(address));
  }

  /** Like the real image, this one has bash and Java, and no account for the pod's user. */
  private String mountImage() {
    return """
        mkdir -p root
        mount -t tmpfs -o mode=755 image root
        for path in /bin /dev /etc/java* /lib* /proc /sys /usr %s; do
          if [ -d $path ]; then mkdir -p root$path; mount --rbind $path root$path; fi
        done
        mkdir -p root/etc root/opt/pawl
        mount --bind %s root/opt/pawl
        echo 'hosts: files' > root/etc/nsswitch.conf
        touch root/etc/hosts
        mount --bind %s root/etc/hosts
        """
        .formatted(System.getProperty("java.home"), host.image(), host.network().hostsFile());
  }

  private String mountVolume(Manifest mount) throws IOException {
    String name = mount.text("name");
    Manifest volume = pod.named("spec.volumes", name);
    Files.createDirectories(directory.resolve(name));
    String prepare;
    if (volume.has("persistentVolumeClaim")) {
      prepare =
          """
          [ -e ../%2$s ] || mkfs.ext4 -q ../%2$s 1G
          mount -o loop ../%2$s %1$s
          chgrp -R %3$s %1$s
          chmod -R ug+rwX %1$s
          find %1$s -type d -exec chmod g+s {} +
          """
              .formatted(name, volume.text("persistentVolumeClaim.claimName"), id("fsGroup"));
    } else if (volume.has("emptyDir")) {
      prepare = "chgrp %2$s %1$s; chmod 2777 %1$s\n".formatted(name, id("fsGroup"));
    } else {
      updateVolume(name);
      prepare = "";
    }
    return prepare
        + "mkdir -p root%2$s; mount --bind -o %3$s %1$s root%2$s\n"
            .formatted(name, mount.text("mountPath"), mount.isTrue("readOnly") ? "ro" : "rw");
  }

  /**
   * Writes the current content of a Secret or ConfigMap to a new directory, and atomically points
   * the link {@code ..data} at it. Each file is a link through {@code ..data}.
   */
  void updateVolume(String name) throws IOException {
    Manifest volume = pod.named("spec.volumes", name);
    String kind =
        Stream.of("secret", "configMap", "projected").filter(volume::has).findFirst().orElseThrow();
    Manifest source = volume.at(kind);
    Path version = Files.createTempDirectory(directory.resolve(name), "..");
    switch (kind) {
      case "secret" -> project("secrets", source.text("secretName"), source, version);
      case "configMap" -> project("configmaps", source.text("name"), source, version);
      default -> {
        for (Manifest part : source.list("sources")) {
          project("secrets", part.text("secret.name"), part.at("secret"), version);
        }
      }
    }
    int mode = Integer.parseInt(source.text("defaultMode"));
    host.shell()
        .run(
            """
            set -e; cd %s; new=%s; old=$(readlink ..data || true)
            chgrp -R %s .; chmod 3777 .; chmod 2755 $new; chmod %o $new/*
            ln -s $new ..data_tmp; mv -T ..data_tmp ..data
            for file in $(ls $new); do [ -L $file ] || ln -s ..data/$file; done
            [ -z "$old" ] || rm -r $old
            """
                .formatted(version.getParent(), version.getFileName(), id("fsGroup"), mode | 0440));
  }

  private void project(String kind, String name, Manifest source, Path target) throws IOException {
    Optional<Manifest> object = sibling(kind, name);
    if (object.isEmpty() && source.isTrue("optional")) {
      return;
    }
    Map<String, String> data = object.orElseThrow().map("data");
    Map<String, String> files =
        source.has("items")
            ? source.list("items").stream()
                .collect(
                    toMap(it -> it.text("path"), it -> requireNonNull(data.get(it.text("key")))))
            : data;
    for (Map.Entry<String, String> file : files.entrySet()) {
      byte[] content = file.getValue().getBytes(UTF_8);
      Files.write(
          target.resolve(file.getKey()),
          kind.equals("secrets") ? Base64.getDecoder().decode(content) : content);
    }
  }

  private String execute(Manifest spec) {
    Map<String, String> environment = new LinkedHashMap<>();
    environment.put("PATH", "/opt/pawl/bin:/usr/bin:/bin");
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    // Stands in for the memory limit, and spares the CPU.
    environment.put("PAWL_JAVA_OPTS", "-Xmx512m -XX:TieredStopAtLevel=1");
    for (Manifest variable : spec.list("env")) {
      environment.put(
          variable.text("name"),
          variable.has("value")
              ? variable.text("value")
              : pod.text(variable.text("valueFrom.fieldRef.fieldPath")));
    }
    String command =
        Stream.of(
                environment.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()),
                spec.list("command").stream().map(word -> String.valueOf(word.json())),
                spec.list("args").stream().map(word -> String.valueOf(word.json())))
            .flatMap(words -> words)
            .map(word -> "'" + expand(word, environment) + "'")
            .collect(joining(" "));
    return """
        exec chroot root /usr/bin/setpriv --reuid %s --regid %s --groups %s \\
          --no-new-privs --bounding-set -all /usr/bin/env -i %s
        """
        .formatted(id("runAsUser"), id("runAsGroup"), id("fsGroup"), command);
  }

  private static String expand(String word, Map<String, String> environment) {
    String expanded = word;
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
    }
    return expanded;
  }

  private String id(String field) {
    return pod.at("spec.securityContext").text(field);
  }

  private Optional<Manifest> sibling(String kind, String name) {
    return host.api()
        .get("/api/v1/namespaces/%s/%s/%s".formatted(pod.text("metadata.namespace"), kind, name));
  }

  /** Publishes the pod's DNS name, provided that its Service does so before the pod is ready. */
  void publishName() throws IOException {
    Manifest service = sibling("services", pod.text("spec.subdomain")).orElseThrow();
    assertThat(service.text("spec.clusterIP")).isEqualTo("None");
    assertThat(service.isTrue("spec.publishNotReadyAddresses")).isTrue();
    assertThat(pod.map("metadata.labels")).containsAllEntriesOf(service.map("spec.selector"));
    host.network().publish(dnsName(), address);
  }

  private String dnsName() {
    return "%s.%s.%s.svc.cluster.local"
        .formatted(
            pod.text("spec.hostname"), pod.text("spec.subdomain"), pod.text("metadata.namespace"));
  }

  /** Returns the IP address and the number of a named port. */
  String endpoint(String port) {
    return address + ":" + container.named("ports", port).text("containerPort");
  }

  /** Runs a probe once. Like the kubelet, it neither presents nor verifies a certificate. */
  boolean passes(String probe) {
    assertThat(job.process().isAlive()).as(job::output).isTrue();
    Manifest request = container.at(probe).at("httpGet");
    return host.shell()
        .run(
            "%s curl -sk --noproxy '*' -o /dev/null -w %%{http_code} -m %s %s://%s%s || true"
                .formatted(
                    host.network().enter(),
                    container.at(probe).text("timeoutSeconds"),
                    Ascii.toLowerCase(request.text("scheme")),
                    endpoint(request.text("port")),
                    request.text("path")))
        .equals("200");
  }

  void awaitProbe(String probe) {
    await(() -> "%s passes its %s: %s".formatted(dnsName(), probe, log()), () -> passes(probe));
  }

  String log() {
    return job.output();
  }

  long pid() {
    return job.process().pid();
  }

  /** Sends SIGTERM, and expects each process to exit within the grace period. */
  void terminate() throws IOException {
    Duration grace =
        Duration.ofSeconds(Long.parseLong(pod.text("spec.terminationGracePeriodSeconds")));
    for (Process process : List.of(job.process(), sidecar.process())) {
      process.destroy();
      assertThat(process.onExit()).succeedsWithin(grace);
    }
    host.network().withdraw(dnsName());
  }

  /** Fails like a node that loses power, so that no peer sees its connections close. */
  void vanish() throws IOException {
    host.network().disconnect(address);
    host.network().withdraw(dnsName());
    close();
  }

  @Override
  public void close() {
    job.close();
    sidecar.close();
  }
}
