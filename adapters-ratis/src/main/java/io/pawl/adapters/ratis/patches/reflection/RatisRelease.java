// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/// The one release of Ratis that Pawl runs on. The patches depend on its private members and on the
/// order of its steps, so another release could lose data even if it links.
public final class RatisRelease {
  /// Raise this only after reviewing every patch against the new release.
  private static final String VERSION = "3.3.1";

  private static final List<String> ARTIFACTS =
      List.of("ratis-common", "ratis-grpc", "ratis-proto", "ratis-server", "ratis-server-api");

  private RatisRelease() {}

  /// Checks the version of Ratis, and resolves every [RatisField] and [RatisMethod].
  ///
  /// @throws Fault `LOG_UNSUPPORTED` if the version differs, or a field or method is missing
  public static void check() {
    for (String artifact : ARTIFACTS) {
      String found = versionOf(artifact);
      if (!found.equals(VERSION)) {
        throw LogError.LOG_UNSUPPORTED.fault(
            "The version of %s is %s, but Pawl needs %s.", artifact, found, VERSION);
      }
    }
    Stream.of(RatisField.values()).forEach(RatisField::resolve);
    Stream.of(RatisMethod.values()).forEach(RatisMethod::resolve);
  }

  /// Reads Maven's metadata, which unlike a manifest survives when jars are merged.
  private static String versionOf(String artifact) {
    String resource = "META-INF/maven/org.apache.ratis/%s/pom.properties".formatted(artifact);
    try (InputStream in = RatisRelease.class.getClassLoader().getResourceAsStream(resource)) {
      Properties properties = new Properties();
      if (in != null) {
        properties.load(in);
      }
      return properties.getProperty("version", "unknown");
    } catch (IOException e) {
      throw LogError.LOG_UNSUPPORTED.fault(e, "Cannot read %s.", resource);
    }
  }
}
