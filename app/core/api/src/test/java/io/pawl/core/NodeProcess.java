// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import io.pawl.core.ObservedNode.Query;
import io.pawl.core.harness.Jvm;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// An [ObservedNode] in a child process, which a test can kill or give a [FaultyDisk]. The child
/// reads serialized queries from its standard input, and stops when that input ends.
final class NodeProcess {
  private final Process process;

  /// What a query has thrown, with its stack trace.
  private record Failure(String trace) implements Serializable {}

  private NodeProcess(Process process) {
    this.process = process;
  }

  /// Returns once the node has started. If it cannot start, the exception quotes its fault.
  ///
  /// @param output receives the node's log. Its directory also holds the child's temporary files
  static NodeProcess start(NodeConfig config, Map<String, String> environment, Path output)
      throws IOException {
    List<String> command =
        Jvm.command(
            NodeProcess.class,
            List.of(
                "-Dlogback.configurationFile=logback-child.xml",
                "-Djava.io.tmpdir=" + output.getParent()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().putAll(environment);
    NodeProcess child = new NodeProcess(builder.start());
    try {
      child.exchange(config);
      return child;
    } catch (RuntimeException e) {
      child.kill();
      throw e;
    }
  }

  @SuppressWarnings("unchecked") // The child responds with the query's result.
  <T> T query(Query<T> query) {
    return (T) exchange(query);
  }

  private synchronized Object exchange(Serializable request) {
    try {
      write(request, process.getOutputStream());
      Object response = read(process.getInputStream());
      if (response instanceof Failure failure) {
        throw new IllegalStateException("The child process reports: " + failure.trace());
      }
      return response;
    } catch (IOException e) {
      throw new UncheckedIOException("The child process has exited.", e);
    }
  }

  /// Closes the node, and waits until the process has exited.
  void stop() {
    try {
      process.getOutputStream().close();
      assertThat(Deadline.join(process.onExit()).exitValue()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      kill();
    }
  }

  void kill() {
    Deadline.join(process.destroyForcibly().onExit());
  }

  /// Sends a signal, such as `STOP` or `CONT`.
  void signal(String name) throws IOException {
    Process kill =
        new ProcessBuilder("sh", "-c", "kill -%s %s".formatted(name, process.pid())).start();
    assertThat(Deadline.join(kill.onExit()).exitValue()).isZero();
  }

  public static void main(String[] args) throws IOException {
    ObservedNode node;
    try {
      node = new ObservedNode((NodeConfig) read(System.in));
    } catch (Fault fault) {
      write(new Failure(Throwables.getStackTraceAsString(fault)), System.out);
      return;
    }
    write("started", System.out);
    try {
      while (true) {
        write(respond((Query<?>) read(System.in), node), System.out);
      }
    } catch (EOFException stopped) {
      node.node().close();
    }
  }

  private static Object respond(Query<?> query, ObservedNode node) {
    try {
      return query.apply(node);
    } catch (RuntimeException | AssertionError e) {
      return new Failure(Throwables.getStackTraceAsString(e));
    }
  }

  private static void write(Object message, OutputStream out) throws IOException {
    ObjectOutputStream objects = new ObjectOutputStream(out);
    objects.writeObject(message);
    objects.flush();
  }

  private static Object read(InputStream in) throws IOException {
    try {
      return new ObjectInputStream(in).readObject();
    } catch (ClassNotFoundException e) {
      throw new LinkageError("Both processes have the same class path.", e);
    }
  }
}
