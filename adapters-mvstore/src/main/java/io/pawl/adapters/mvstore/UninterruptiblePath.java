// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * An H2 file system whose I/O is immune to interrupts. By default, MVStore uses a {@link
 * FileChannel}, which one interrupted reader would close for all threads. This class is public
 * because H2 instantiates it reflectively.
 */
public final class UninterruptiblePath extends FilePathWrapper {
  private static final String SCHEME = "steady";

  static {
    FilePath.register(new UninterruptiblePath());
  }

  /** Returns the file name that makes MVStore open {@code file} through this file system. */
  static String of(String file) {
    return SCHEME + ":" + file;
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    String file = unwrap().toString();
    // RandomAccessFile has no equivalent of NOFOLLOW_LINKS.
    if (Files.isSymbolicLink(Path.of(file))) {
      throw new IOException("%s is a symbolic link.".formatted(file));
    }
    return new UninterruptibleChannel(new RandomAccessFile(file, mode));
  }

  private static final class UninterruptibleChannel extends FileBaseDefault {
    private final RandomAccessFile file;

    UninterruptibleChannel(RandomAccessFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.length();
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) throws IOException {
      file.seek(position);
      int read =
          file.read(target.array(), target.arrayOffset() + target.position(), target.remaining());
      target.position(target.position() + Math.max(0, read));
      return read;
    }

    @Override
    public synchronized int write(ByteBuffer source, long position) throws IOException {
      int length = source.remaining();
      file.seek(position);
      file.write(source.array(), source.arrayOffset() + source.position(), length);
      source.position(source.limit());
      return length;
    }

    @Override
    protected synchronized void implTruncate(long size) throws IOException {
      file.setLength(size);
    }

    @Override
    public void force(boolean metaData) throws IOException {
      file.getFD().sync();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
      return file.getChannel().tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
      file.close();
    }
  }
}
