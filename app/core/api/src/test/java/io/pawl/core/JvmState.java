// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Logger;

/// Describes the state that all code in a JVM shares, as lines that can be compared.
final class JvmState {
  private static final Path PROCESS = Path.of("/proc/self");

  private JvmState() {}

  /// Leaves out the JDK's process reaper, as the guide says. RocksDB starts a shell to detect the C
  /// library, and the JDK keeps that thread for a minute.
  static Set<Thread> threads() {
    return Sets.filter(
        Thread.getAllStackTraces().keySet(),
        thread -> !thread.getName().startsWith("process reaper"));
  }

  /// Returns this process's TCP sockets, as Linux describes them. Empty on other systems.
  static List<String> tcpSockets() throws IOException {
    List<String> sockets = new ArrayList<>();
    for (Path table : List.of(PROCESS.resolve("net/tcp"), PROCESS.resolve("net/tcp6"))) {
      if (Files.exists(table)) {
        Set<String> open = openFiles();
        Files.readAllLines(table).stream()
            .filter(row -> open.contains("socket:[%s]".formatted(inodeOf(row))))
            .forEach(sockets::add);
      }
    }
    return sockets;
  }

  private static String inodeOf(String row) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(row).get(9);
  }

  private static Set<String> openFiles() throws IOException {
    Set<String> targets = new TreeSet<>();
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(PROCESS.resolve("fd"))) {
      for (Path descriptor : descriptors) {
        try {
          targets.add(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException closed) {
          // Another thread has closed it since it was listed.
        }
      }
    }
    return targets;
  }

  /// Needs `--add-opens java.base/java.lang=ALL-UNNAMED`.
  static Set<String> settings() throws ReflectiveOperationException {
    Set<String> lines = new TreeSet<>();
    System.getProperties().forEach((key, value) -> lines.add("property " + key + "=" + value));
    shutdownHooks().forEach(hook -> lines.add("shutdown hook " + hook));
    ManagementFactory.getPlatformMBeanServer()
        .queryNames(null, null)
        .forEach(name -> lines.add("MBean " + name));
    Logger root = Logger.getLogger("");
    lines.add("logging " + root.getLevel() + List.of(root.getHandlers()));
    lines.add("security providers " + List.of(Security.getProviders()));
    lines.add("uncaught exception handler " + Thread.getDefaultUncaughtExceptionHandler());
    return lines;
  }

  private static Set<?> shutdownHooks() throws ReflectiveOperationException {
    Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
    hooks.setAccessible(true);
    return ((Map<?, ?>) hooks.get(null)).keySet();
  }
}
