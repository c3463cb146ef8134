// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static io.pawl.checks.docs.JdkCiphers.decryptGcm;
import static io.pawl.checks.docs.JdkCiphers.decryptSiv;
import static io.pawl.checks.docs.JdkCiphers.hkdf;
import static io.pawl.checks.docs.JdkCiphers.hmac;
import static io.pawl.domain.markdown.Page.ROOT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Arrays.copyOfRange;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Follows the reference of the data formats, as the author of another reader would. It uses none
/// of Pawl's decoders, and only the [JDK's cryptography][JdkCiphers]. The published vectors are
/// parts of the golden files, which other tests open with Pawl itself.
final class TestVectorsTest {
  private static final Path GOLDEN = ROOT.resolve("app/core/api/src/test/golden/v7-core");
  private static final Path MEMBER = GOLDEN.resolve("data/n1-6ab5dae2");
  private static final Path SEGMENT =
      MEMBER.resolve("log/46654727-a805-3e0b-16ff-fce0230a8b98/current/log_inprogress_0");

  private static final byte STORAGE = 1;
  private static final byte RAFT = 2;

  private final Properties vectors = new Properties();

  @BeforeEach
  void loadVectors() throws IOException {
    try (Reader in =
        Files.newBufferedReader(ROOT.resolve("docs/reference/test-vectors.properties"))) {
      vectors.load(in);
    }
  }

  @Test
  void pawl_wrote_the_vectors() throws IOException {
    assertThat(GOLDEN.resolve("test-kek")).hasBinaryContent(vector("kek"));
    assertThat(GOLDEN.resolve("backup"))
        .hasBinaryContent(
            Bytes.concat(vector("chunk.snapshot_header"), vector("chunk.ciphertext")));
    assertThat(Files.readAllBytes(MEMBER.resolve("store-mvstore/2/rows.mv")))
        .containsSequence(vector("page.store_header"))
        .containsSequence(vector("page.ciphertext"));
    assertThat(Files.readAllBytes(SEGMENT))
        .containsSequence(vector("entry.wrapped_raft_key"))
        .containsSequence(vector("entry.stored"));
  }

  @Test
  void a_page_decrypts() throws GeneralSecurityException {
    byte[] header = vector("page.store_header");
    byte[] storageKey = unwrapStorageKey(ByteBuffer.wrap(header).position(1));
    byte[] key = hkdf(storageKey, Bytes.concat(ascii("pawl.page.v1"), header), 64);

    assertThat(storageKey).isEqualTo(vector("page.storage_key"));
    assertThat(decryptSiv(key, vector("page.ciphertext"), vector("page.name")))
        .isEqualTo(vector("page.plaintext"));
  }

  @Test
  void a_chunk_of_a_snapshot_decrypts() throws GeneralSecurityException {
    byte[] header = vector("chunk.snapshot_header");
    byte[] storageKey = unwrapStorageKey(ByteBuffer.wrap(header).position(8 + 1 + 16));
    byte[] key = hkdf(storageKey, ascii("pawl.file.v1"), 64);
    byte[] noPreviousTag = new byte[16];
    byte[] isLast = {1};

    assertThat(storageKey).isEqualTo(vector("chunk.storage_key"));
    assertThat(
            decryptSiv(
                key, vector("chunk.ciphertext"), Bytes.concat(header, noPreviousTag, isLast)))
        .isEqualTo(vector("chunk.plaintext"));
  }

  @Test
  void the_mac_of_an_entry_verifies() throws GeneralSecurityException {
    Message entry = readEntry(ByteBuffer.wrap(vector("entry.stored")));
    byte[] envelope = entry.message(3).bytes(1);
    byte[] binding = binding(copyOfRange(envelope, 1, 5), RAFT);

    assertThat(decryptGcm(vector("kek"), vector("entry.wrapped_raft_key"), binding))
        .isEqualTo(vector("entry.raft_key"));
    assertThat(hmac(ascii("pawl.mac.v1"), vector("entry.raft_key")))
        .isEqualTo(vector("entry.mac_key"));
    assertThat(contextOfProposals(entry)).isEqualTo(vector("entry.context"));
    assertThat(copyOfRange(envelope, 5, 37)).isEqualTo(vector("entry.tag"));
    assertAuthentic(envelope, vector("entry.context"));
  }

  @Test
  void every_entry_of_a_segment_verifies() throws IOException, GeneralSecurityException {
    ByteBuffer segment = ByteBuffer.wrap(Files.readAllBytes(SEGMENT));
    assertThat(take(segment, 8)).isEqualTo(ascii("RaftLog1"));

    Message configuration = readEntry(segment);
    assertAuthentic(configuration.bytes(20_546), contextOfConfiguration(configuration));
    for (long index = 1; segment.hasRemaining(); index++) {
      Message entry = readEntry(segment);
      assertThat(entry.number(2)).isEqualTo(index);
      assertAuthentic(entry.message(3).bytes(1), contextOfProposals(entry));
    }
  }

  // Keys.

  /// Reads `dek_id u32 | wrapped_len u32 | wrapped`.
  private byte[] unwrapStorageKey(ByteBuffer header) throws GeneralSecurityException {
    byte[] id = take(header, 4);
    return decryptGcm(vector("kek"), take(header, header.getInt()), binding(id, STORAGE));
  }

  private byte[] binding(byte[] keyId, byte purpose) {
    return Bytes.concat(ascii("pawl.kek.v1"), vector("cluster_id"), keyId, new byte[] {purpose});
  }

  // Log entries.

  private static Message readEntry(ByteBuffer segment) {
    int start = segment.position();
    byte[] entry = take(segment, Math.toIntExact(varint(segment)));
    CRC32C checksum = new CRC32C();
    checksum.update(segment.slice(start, segment.position() - start));
    assertThat(Integer.toUnsignedLong(segment.getInt())).isEqualTo(checksum.getValue());
    return new Message(entry);
  }

  private byte[] contextOfProposals(Message entry) {
    Message body = entry.message(3);
    return Bytes.concat(
        entry.bytes(20_547),
        vector("cluster_id"),
        Longs.toByteArray(entry.number(1)),
        Longs.toByteArray(entry.number(2)),
        Longs.toByteArray(body.number(15)),
        new byte[] {(byte) body.number(13)},
        body.bytes(14));
  }

  private byte[] contextOfConfiguration(Message entry) {
    return Bytes.concat(
        entry.bytes(20_547),
        ascii("pawl.configuration.v1"),
        vector("cluster_id"),
        entry.withoutPawlsFields.toByteArray());
  }

  /// Verifies `81 | key_id u32 | tag 32 | content`.
  private void assertAuthentic(byte[] envelope, byte[] context) throws GeneralSecurityException {
    ByteBuffer in = ByteBuffer.wrap(envelope);
    assertThat(in.get()).isEqualTo((byte) 0x81);
    byte[] binding = binding(take(in, 4), RAFT);
    byte[] tag = take(in, 32);
    byte[] content = take(in, in.remaining());
    byte[] message = Bytes.concat(binding, Ints.toByteArray(context.length), context, content);
    assertThat(hmac(vector("entry.mac_key"), message)).isEqualTo(tag);
  }

  /// A protobuf message whose fields are varints or have a length. An absent field is 0 or empty.
  private static final class Message {
    private static final int HAS_LENGTH = 2;
    private static final int FIRST_FIELD_OF_PAWL = 20_545;

    private final Map<Long, Long> numbers = new HashMap<>();
    private final Map<Long, byte[]> contents = new HashMap<>();
    final ByteArrayOutputStream withoutPawlsFields = new ByteArrayOutputStream();

    Message(byte[] encoded) {
      ByteBuffer in = ByteBuffer.wrap(encoded);
      while (in.hasRemaining()) {
        int start = in.position();
        long tag = varint(in);
        long field = tag >>> 3;
        if ((tag & 7) == HAS_LENGTH) {
          contents.put(field, take(in, Math.toIntExact(varint(in))));
        } else {
          numbers.put(field, varint(in));
        }
        if (field < FIRST_FIELD_OF_PAWL) {
          withoutPawlsFields.write(encoded, start, in.position() - start);
        }
      }
    }

    long number(long field) {
      return numbers.getOrDefault(field, 0L);
    }

    byte[] bytes(long field) {
      return contents.getOrDefault(field, new byte[0]);
    }

    Message message(long field) {
      return new Message(bytes(field));
    }
  }

  // Bytes.

  private static long varint(ByteBuffer in) {
    byte lowest = in.get();
    return lowest >= 0 ? lowest : (lowest & 0x7f) | (varint(in) << 7);
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static byte[] ascii(String label) {
    return label.getBytes(US_ASCII);
  }

  private byte[] vector(String name) {
    return HexFormat.of().parseHex(requireNonNull(vectors.getProperty(name), name));
  }
}
