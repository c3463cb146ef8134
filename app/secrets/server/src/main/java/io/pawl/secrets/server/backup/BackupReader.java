// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.backup;

import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.snapshot.SnapshotHeader;
import io.pawl.domain.fault.Advice;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Recommendations;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.StreamingCipher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Reads a {@link SnapshotFile} that arrives in parts, without storing it. Every row that it yields
 * is authentic, but the rows are known to be complete only after the last part. Not thread-safe.
 */
public final class BackupReader implements AutoCloseable {
  private static final String NAME = "the backup";
  private static final Bytes END = Bytes.wrap(new byte[Integer.BYTES]);

  /** The largest row that a command may write, with its key and both lengths. */
  private static final int MAX_ROW_BYTES =
      WriteLimits.MAX_KEY_BYTES + WriteLimits.MAX_ROW_BYTES + 2 * Integer.BYTES;

  private final UnwrappedKeys keys;
  private final StreamingCipher.Decrypter decrypter;
  private int headerLength;
  private Optional<KeyRing> ring = Optional.empty();

  /** The plaintext after the last complete row. */
  private Bytes rest = Bytes.EMPTY;

  /**
   * Prepares to read a backup of any cluster that has this member's KEK.
   *
   * @param firstPart must contain the header, and is then also passed to {@link #read}
   * @throws Fault like {@link SnapshotFile#verify}
   */
  public BackupReader(Bytes firstPart, UnwrappedKeys memberKeys) {
    SnapshotHeader header = SnapshotHeader.decode(NAME, firstPart);
    decrypter = header.cipher(NAME, memberKeys.kek()::unwrap).new Decrypter();
    headerLength = header.encode().length();
    keys = new UnwrappedKeys(memberKeys.kek(), new Keystore(header.cluster()));
  }

  /** Passes the rows that a part completes to the visitor, in order. */
  public void read(Bytes part, boolean isLast, BiConsumer<Bytes, Bytes> visitor) {
    ByteBuffer in;
    try {
      Bytes plaintext = decrypter.update(part.suffix(headerLength), isLast);
      in = ByteBuffer.wrap(rest.concat(plaintext).toArray());
      headerLength = 0;
    } catch (IOException e) {
      throw malformed();
    }
    while (startsWithRow(in)) {
      Bytes key = readField(in);
      Bytes row = readField(in);
      if (key.equals(KeyRingCodec.KEY)) {
        ring = Optional.of(KeyRingCodec.decode(row).orElseThrow());
      }
      visitor.accept(key, row);
    }
    rest = Bytes.wrap(in.array()).suffix(in.position());
    if (isLast ? !rest.equals(END) : rest.length() > MAX_ROW_BYTES) {
      throw malformed();
    }
  }

  private static boolean startsWithRow(ByteBuffer in) {
    long end = in.position();
    for (int field = 0; field < 2; field++) {
      if (end + Integer.BYTES > in.limit()) {
        return false;
      }
      end += Integer.BYTES + Integer.toUnsignedLong(in.getInt((int) end));
    }
    return end <= in.limit();
  }

  private static Bytes readField(ByteBuffer in) {
    byte[] field = new byte[in.getInt()];
    in.get(field);
    return Bytes.wrap(field);
  }

  private static Fault malformed() {
    return LogError.SNAPSHOT_MALFORMED.fault(
        "The backup failed authentication: it was truncated, corrupted or modified.");
  }

  /**
   * Decrypts an envelope with the backup's own keys, whose row precedes all envelopes, and encrypts
   * it again. May block on the KEK: a key is unwrapped when it is first needed, because a ring may
   * hold thousands that encrypt nothing.
   */
  public Bytes reseal(BoundEnvelope envelope, Sealer sealer) {
    ring.flatMap(it -> it.find(Envelope.keyOf(envelope))).ifPresent(keys::load);
    byte[] plaintext = {};
    try {
      plaintext = new Opener(keys.keystore()).open(envelope);
      return Bytes.wrap(sealer.seal(plaintext, envelope.context().toArray()));
    } catch (Fault fault) {
      throw fault.sentinel() == CoreError.INTEGRITY
          ? Recommendations.add(
              Advice.RESTORE_AROUND_DAMAGE,
              CoreError.INTEGRITY.fault(
                  "A version of %s in the backup is damaged.", envelope.owner()))
          : fault;
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  /** Zeroes the backup's keys. */
  @Override
  public void close() {
    keys.close();
  }
}
