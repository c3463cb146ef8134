// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Starts a member on a copy of Ratis in which one string has been replaced.
final class RatisReleaseTest {
  @ParameterizedTest
  @CsvSource({
    "version=3.3.1, version=3.4.0, 'is 3.4.0, but Pawl needs 3.3.1'",
    "asyncStub, otherStub, RaftServerProtocolServiceStub asyncStub",
    "rollOpenSegment, shutOpenSegment, rollOpenSegment(boolean)",
    "initLogEntry, makeLogEntry, 'initLogEntry(long, long)'"
  })
  void another_release_is_refused_before_any_file_is_written(
      String from, String to, String detail, @TempDir Path directory)
      throws ReflectiveOperationException {
    Runnable startup =
        new ReplacingLoader(from, to)
            .loadClass(Startup.class.getName())
            .asSubclass(Runnable.class)
            .getConstructor(Path.class)
            .newInstance(directory);

    assertThatThrownBy(startup::run).hasMessageContainingAll("LOG_UNSUPPORTED", detail);
    assertThat(directory).isEmptyDirectory();
  }

  /// Public, because it is instantiated across class loaders.
  public record Startup(Path directory) implements Runnable {
    @Override
    public void run() {
      TestCluster.started(directory, 1).close();
    }
  }

  /// Reloads this module and Ratis. The strings must have the same length to keep class files
  /// valid.
  private static final class ReplacingLoader extends ClassLoader {
    private static final String RELOADED =
        "(io.pawl.adapters|org.apache).ratis.(?!thirdparty|proto\\.).*";

    private final String from;
    private final String to;

    ReplacingLoader(String from, String to) {
      super(RatisReleaseTest.class.getClassLoader());
      this.from = from;
      this.to = to;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.matches(RELOADED) || findLoadedClass(name) != null) {
        return super.loadClass(name, resolve);
      }
      byte[] bytes = read(name.replace('.', '/') + ".class");
      return defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
      return new ByteArrayInputStream(read(name));
    }

    private byte[] read(String resource) {
      try {
        String content = Resources.toString(Resources.getResource(resource), ISO_8859_1);
        return (resource.startsWith("io/pawl") ? content : content.replace(from, to))
            .getBytes(ISO_8859_1);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
