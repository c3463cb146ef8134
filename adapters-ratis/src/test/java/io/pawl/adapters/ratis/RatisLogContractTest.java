// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.FakeLogCipher;
import io.pawl.ports.testkit.LogFixture;
import io.pawl.ports.testkit.ReplicatedLogContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class RatisLogContractTest extends ReplicatedLogContract {
  @TempDir Path home;

  @Override
  protected LogFixture startCluster() {
    return new RatisCluster(TestCluster.started(home, LogFixture.NAMES.size()));
  }

  private record RatisCluster(TestCluster members) implements LogFixture {
    @Override
    public RunningLog log(String name) {
      return members.log(name);
    }

    @Override
    public List<Long> applied(String name) {
      return members.applier(name).proposals();
    }

    @Override
    public FakeLogCipher cipher(String name) {
      return members.cipher(name);
    }

    @Override
    public Bytes storedEntries(String name) {
      Path segments = members.stored(name).directory().resolve(StoredLog.SEGMENT_DIRECTORY);
      ByteWriter all = new ByteWriter();
      try (DirectoryStream<Path> files = Files.newDirectoryStream(segments)) {
        for (Path file : files) {
          all.bytes(Bytes.wrap(Files.readAllBytes(file)));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return all.toBytes();
    }

    @Override
    public void pause(String name) {
      members.applier(name).block();
    }

    @Override
    public void resume(String name) {
      members.applier(name).resume();
    }

    @Override
    public void stop(String name) {
      members.stop(name);
    }

    @Override
    public void restart(String name) {
      members.start(name);
    }

    @Override
    public void rebuild(String name) {
      members.start(name, new MemoryApplier());
    }

    @Override
    public void await(BooleanSupplier condition) {
      Deadline.await(condition);
    }

    @Override
    public void close() {
      members.close();
    }
  }
}
