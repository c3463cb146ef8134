// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.Segment;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.checks.fuzz.Errors;
import io.pawl.checks.fuzz.FuzzTarget;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/// Segments of the Raft log, as a member authenticates them. Damage must be reported, not thrown,
/// and an entry that is accepted must have the original content.
///
/// The input is read both as a whole segment and as one entry with a valid checksum, which a fuzzer
/// could not guess. The original is a bootstrap, which has to be decoded before it can be
/// authenticated.
public final class SegmentTarget implements FuzzTarget {
  private static final UUID GROUP = new UUID(1, 2);

  private final Kek kek = new InMemoryKek(1);

  private final List<Proposal> bootstrap;
  private final Path scratch;

  public SegmentTarget(Path scratch) {
    this.scratch = scratch;
    Command command =
        new KeyChange.Bootstrap(
            new CreatedAt(1),
            key(1, Purpose.STORAGE),
            key(2, Purpose.RAFT),
            List.of(),
            ClusterVersion.SUPPORTED,
            KekId.parse(kek.id()));
    bootstrap = List.of(new Proposal(new RequestId(0, 0, 0), command));
  }

  /// Wraps a key as [#kek] does, but with a fixed nonce, so that the corpus stays valid.
  private static WrappedKey key(int id, Purpose purpose) {
    KeyBinding binding = new KeyBinding(TestStates.CLUSTER, new DekId(id), purpose);
    Bytes nonce = new ByteWriter().u32(1).u64(id).toBytes();
    return new WrappedKey(binding.id(), KeyWrap.wrap(secret(1), binding, secret(1 + id), nonce));
  }

  private static SecretBytes secret(int fill) {
    return SecretBytes.filledBy(bytes -> Arrays.fill(bytes, (byte) fill));
  }

  private RaftCipher newCipher() {
    return new RaftCipher(
        new UnwrappedKeys(kek, new Keystore(TestStates.CLUSTER)), Optional::empty, id -> false);
  }

  @Override
  public List<Bytes> seeds() throws IOException {
    RaftCipher leader = newCipher();
    leader.offer((KeyChange.Bootstrap) bootstrap.get(0).command());
    // A leader adopts the keys that it was offered when it appends its first configuration.
    leader.macConfiguration(new byte[0]);
    Bytes first = entry(1, leader.mac(bootstrap));
    Bytes moved = entry(2, (data, context) -> leader.mac(bootstrap).apply(data, new byte[0]));
    return List.of(first, StoredLog.SEGMENT_HEADER.concat(frame(first)).concat(frame(moved)));
  }

  private Bytes entry(long index, BinaryOperator<byte[]> mac) {
    ByteString data = ByteString.copyFrom(Proposal.encode(bootstrap).toArray());
    LogEntryProto unauthenticated =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index)
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
            .build();
    return Bytes.wrap(EntryMac.add(unauthenticated, RaftGroupId.valueOf(GROUP), mac).toByteArray());
  }

  private static Bytes frame(Bytes entry) throws IOException {
    byte[] length = new byte[CodedOutputStream.computeUInt32SizeNoTag(entry.length())];
    CodedOutputStream.newInstance(length).writeUInt32NoTag(entry.length());
    Bytes content = Bytes.wrap(length).concat(entry);
    return new ByteWriter().bytes(content).u32(content.crc32c()).toBytes();
  }

  @Override
  public void test(Bytes input) throws IOException {
    read("log_1-2", input);
    read("log_inprogress_1", StoredLog.SEGMENT_HEADER.concat(frame(input)));
  }

  private void read(String name, Bytes segment) throws IOException {
    RaftCipher cipher = newCipher();
    LogVisitor visitor =
        new LogVisitor() {
          @Override
          public void entry(StoredEntry entry) {
            Errors.unlessRejected(() -> entry.verify(GROUP, cipher))
                .flatMap(Function.identity())
                .ifPresent(content -> assertThat(content).isEqualTo(Proposal.encode(bootstrap)));
          }

          @Override
          public void damaged(long offset, String reason) {
            assertThat(offset).isBetween(0L, (long) segment.length());
            assertThat(reason).endsWith(".");
          }
        };
    Path file = Files.write(scratch.resolve(name), segment.toArray());
    LogReader.read(Segment.of(file).orElseThrow(), visitor);
  }
}
