// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.StreamingCipher;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.function.CheckedConsumer;

/**
 * Writes and reads the snapshot files of a Ratis application, in constant memory. A file is bound
 * to its group, position and name, which stay the same when Ratis copies it to another member.
 *
 * <p>This class is thread-safe.
 */
public final class SealedSnapshots {
  private static final Bytes MAGIC = Bytes.utf8("pawl.sealed.snapshot.v1");

  private final BaseStateMachine application;
  private final KekCipher cipher;
  private final Mode mode;

  /** Takes the same arguments as the application's {@link SealedLog}. */
  public SealedSnapshots(BaseStateMachine application, KekCipher cipher, Mode mode) {
    this.application = application;
    this.cipher = cipher;
    this.mode = mode;
  }

  /**
   * Writes a file atomically and durably, and encrypts it unless the mode is {@code OPENING}. Never
   * calls the KEK.
   *
   * @param position the last entry that the snapshot includes
   * @param content writes the plaintext, and may close the stream. If it throws, no file appears
   */
  public void write(
      Path file, TermIndex position, CheckedConsumer<OutputStream, IOException> content)
      throws IOException {
    Path temp = file.resolveSibling(file.getFileName() + ".pawl-tmp");
    try {
      Files.deleteIfExists(temp);
      try (OutputStream out = new BufferedOutputStream(OwnerOnly.newOutputStream(temp));
          OutputStream plaintext = mode == Mode.OPENING ? out : encrypt(out, file, position)) {
        content.accept(plaintext);
      }
      DurableFile.sync(temp);
      Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.sync(file.resolveSibling("."));
    } finally {
      Files.deleteIfExists(temp);
    }
  }

  private OutputStream encrypt(OutputStream out, Path file, TermIndex position) throws IOException {
    out.write(MAGIC.toArray());
    return cipher.startStream(out, context(file, position)).encrypt(out);
  }

  /**
   * Returns the plaintext of a file, as a stream that the caller must close. An encrypted file is
   * authenticated in full first, so even a caller that stops reading early detects truncation.
   *
   * @throws Fault {@code SNAPSHOT_MALFORMED} if the file is not authentic, {@code SNAPSHOT_PLAIN}
   *     if it is not encrypted and the mode is {@code REQUIRING}, or the KEK's fault
   */
  public InputStream read(Path file, TermIndex position) throws IOException {
    FileChannel channel = FileChannel.open(file);
    try {
      InputStream in = Channels.newInputStream(channel);
      if (Bytes.wrap(in.readNBytes(MAGIC.length())).equals(MAGIC)) {
        StreamingCipher stream = cipher.openStream(in, context(file, position));
        long start = channel.position();
        authenticate(stream.decrypt(in), file);
        channel.position(start);
        return stream.decrypt(in);
      }
      if (mode == Mode.REQUIRING) {
        throw new Fault(Sentinel.SNAPSHOT_PLAIN, "%s is not encrypted.".formatted(file));
      }
      channel.position(0);
      return new BufferedInputStream(in);
    } catch (IOException | RuntimeException e) {
      ResourceStack.closeAfter(e, channel);
      throw e;
    }
  }

  private static void authenticate(InputStream plaintext, Path file) {
    try {
      plaintext.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new Fault(
          Sentinel.SNAPSHOT_MALFORMED, "%s was truncated, modified or moved.".formatted(file), e);
    }
  }

  private Bytes context(Path file, TermIndex position) {
    return new ByteWriter()
        .bytes(MAGIC)
        .bytes(Bytes.wrap(application.getGroupId().toByteString().toByteArray()))
        .u64(position.getTerm())
        .u64(position.getIndex())
        .bytes(Bytes.utf8(String.valueOf(file.getFileName())))
        .toBytes();
  }
}
