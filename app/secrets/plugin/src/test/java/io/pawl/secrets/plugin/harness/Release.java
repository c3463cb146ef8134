// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/** An unpacked release archive, which runs through its own launcher as it does in production. */
public record Release(Path home) {
  private static final String LAUNCHER = "bin/pawl";

  public Release {
    assertThat(home.resolve(LAUNCHER))
        .as("Build the release first, as docs/design/testing.md describes")
        .isExecutable();
  }

  /** Returns what {@code mvn -Prelease package} has last built from these sources. */
  public static Release current() {
    return new Release(Path.of("../../target/pawl"));
  }

  /** Returns the release that the system property {@code pawl.previous} points to. */
  public static Release previous() {
    String home = System.getProperty("pawl.previous", "");
    assertThat(home).as("Set -Dpawl.previous to the directory of that release").isNotEmpty();
    return new Release(Path.of(home));
  }

  /** Returns the {@code pawl} command without arguments, which runs on this JVM's JDK. */
  public ProcessBuilder launcher(List<String> jvmOptions) {
    ProcessBuilder builder = new ProcessBuilder(home.resolve(LAUNCHER).toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("PAWL_JAVA_OPTS", String.join(" ", jvmOptions));
    return builder;
  }
}
