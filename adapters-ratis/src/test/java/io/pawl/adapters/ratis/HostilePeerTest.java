// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A follower fails the leader's requests, with trailers that make Ratis run code of its choice.
@Execution(ExecutionMode.CONCURRENT)
final class HostilePeerTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(600);

  /// The ids of the attacks that have succeeded.
  private static final Set<String> TRIGGERED = ConcurrentHashMap.newKeySet();

  @TempDir Path directory;

  /// Ratis has a separate channel for each.
  enum Request {
    ENTRIES,
    HEARTBEAT
  }

  enum Trailer {
    SERIALIZED_OBJECT,
    CLASS_NAME
  }

  @ParameterizedTest
  @EnumSource
  @Justifies("UnsafeTrailerPatch")
  void ratis_creates_the_object_that_a_peer_chooses(Trailer trailer) throws IOException {
    Attack attack = new Attack(Request.HEARTBEAT, trailer);

    run(attack, new StockRpc()::install);

    assertThat(attack.hasSucceeded()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ENTRIES, SERIALIZED_OBJECT",
    "ENTRIES, CLASS_NAME",
    "HEARTBEAT, SERIALIZED_OBJECT",
    "HEARTBEAT, CLASS_NAME"
  })
  void a_member_ignores_the_trailer_and_retries(Request request, Trailer trailer)
      throws IOException {
    Attack attack = new Attack(request, trailer);

    run(attack, (properties, parameters) -> {});

    assertThat(attack.hasSucceeded()).isFalse();
  }

  private void run(Attack attack, BiConsumer<RaftProperties, Parameters> transport)
      throws IOException {
    BiConsumer<RaftProperties, Parameters> unwrapEveryFailureAtOnce =
        (properties, parameters) ->
            GrpcConfigKeys.Server.setLogMessageBatchDuration(properties, TimeDuration.ZERO);
    try (TestLeader leader =
        new TestLeader(
            directory, 1, ELECTION_TIMEOUT, transport.andThen(unwrapEveryFailureAtOnce))) {
      leader.start();
      leader.follower(0).failWith(attack::failureOf);
      leader.append();
      Deadline.await(attack::isOver);
    }
  }

  /// Fails the first request of one kind.
  private static final class Attack {
    private final String id = UUID.randomUUID().toString();
    private final AtomicInteger requests = new AtomicInteger();
    private final Request target;
    private final Trailer trailer;

    Attack(Request target, Trailer trailer) {
      this.target = target;
      this.trailer = trailer;
    }

    boolean hasSucceeded() {
      return TRIGGERED.contains(id);
    }

    /// Whether the leader has handled the failure, and has sent another request.
    boolean isOver() {
      return requests.get() > 1;
    }

    Optional<Throwable> failureOf(AppendEntriesRequestProto request) {
      Request kind = request.getEntriesCount() == 0 ? Request.HEARTBEAT : Request.ENTRIES;
      return kind == target && requests.incrementAndGet() == 1
          ? Optional.of(Status.INTERNAL.withDescription(id).asRuntimeException(trailers()))
          : Optional.empty();
    }

    private Metadata trailers() {
      Metadata trailers = new Metadata();
      switch (trailer) {
        case SERIALIZED_OBJECT ->
            trailers.put(GrpcUtil.EXCEPTION_OBJECT_KEY, IOUtils.object2Bytes(new Gadget(id)));
        case CLASS_NAME ->
            trailers.put(GrpcUtil.EXCEPTION_TYPE_KEY, GadgetException.class.getName());
      }
      return trailers;
    }
  }

  private record Gadget(String id) implements Serializable {
    @SuppressWarnings("UnusedMethod") // Deserialization calls it.
    private Object readResolve() {
      TRIGGERED.add(id);
      return this;
    }
  }

  /// Ratis passes the description of the status to the constructor.
  public static final class GadgetException extends Exception {
    private static final long serialVersionUID = 1L;

    public GadgetException(String id) {
      TRIGGERED.add(id);
    }
  }
}
