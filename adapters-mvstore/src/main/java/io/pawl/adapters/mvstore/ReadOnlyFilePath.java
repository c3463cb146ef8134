// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/// An H2 file system for a file that may be hostile. It can neither write nor lock, and it limits
/// the number of reads, because MVStore would follow a cycle of pages forever. This class is public
/// because H2 instantiates it reflectively.
public final class ReadOnlyFilePath extends FilePathWrapper {
  private static final String SCHEME = "evidence";

  /// The reads that the current operation has left. It is a scoped value because MVStore cannot
  /// pass a limit on to its channel.
  private static final ScopedValue<AtomicLong> READS_LEFT = ScopedValue.newInstance();

  static {
    FilePath.register(new ReadOnlyFilePath());
  }

  /// Returns the file name that makes MVStore open `file` through this file system.
  static String of(String file) {
    return SCHEME + ":" + file;
  }

  /// Runs an operation of MVStore, and fails it if it reads more than `limit` times. Every
  /// operation on such a file must run this way.
  static <T> T limitReads(long limit, Supplier<T> operation) {
    return ScopedValue.where(READS_LEFT, new AtomicLong(limit)).call(operation::get);
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    return new Channel(new RandomAccessFile(unwrap().toString(), "r"));
  }

  private static final class Channel extends FileBaseDefault {
    private final RandomAccessFile file;

    Channel(RandomAccessFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.length();
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) throws IOException {
      if (READS_LEFT.get().decrementAndGet() < 0) {
        throw new IllegalStateException("Too many reads. The file's pages may form a cycle.");
      }
      file.seek(position);
      int count =
          file.read(target.array(), target.arrayOffset() + target.position(), target.remaining());
      target.position(target.position() + Math.max(count, 0));
      return count;
    }

    @Override
    public synchronized int write(ByteBuffer source, long position) {
      throw new NonWritableChannelException();
    }

    @Override
    protected void implTruncate(long size) {
      throw new NonWritableChannelException();
    }

    /// MVStore insists on a lock, so this returns one that locks nothing.
    @Override
    public FileLock tryLock(long position, long size, boolean shared) {
      return new FileLock(this, position, size, shared) {
        @Override
        public boolean isValid() {
          return true;
        }

        @Override
        public void release() {}
      };
    }

    @Override
    protected void implCloseChannel() throws IOException {
      file.close();
    }
  }
}
