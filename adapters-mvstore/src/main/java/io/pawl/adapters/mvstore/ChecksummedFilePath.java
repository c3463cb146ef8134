// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import io.pawl.ports.support.ResourceStack;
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

/// An H2 file system whose I/O is [checksummed][ChecksummedFile] and immune to interrupts. By
/// default, MVStore uses a [FileChannel], which one interrupted reader would close for all threads.
/// This class is public because H2 instantiates it reflectively.
public final class ChecksummedFilePath extends FilePathWrapper {
  private static final String SCHEME = "checksummed";

  static {
    FilePath.register(new ChecksummedFilePath());
  }

  /// Returns the file name that makes MVStore open `file` through this file system.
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
    RandomAccessFile opened = new RandomAccessFile(file, mode);
    try {
      return new Channel(opened);
    } catch (IOException e) {
      ResourceStack.closeAfter(e, opened);
      throw e;
    }
  }

  private static final class Channel extends FileBaseDefault {
    private final RandomAccessFile file;
    private final ChecksummedFile content;

    Channel(RandomAccessFile file) throws IOException {
      this.file = file;
      this.content = new ChecksummedFile(file);
    }

    @Override
    public synchronized long size() {
      return content.length();
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) throws IOException {
      return content.read(target, position);
    }

    @Override
    public synchronized int write(ByteBuffer source, long position) throws IOException {
      int length = source.remaining();
      content.write(source, position);
      return length;
    }

    @Override
    protected synchronized void implTruncate(long size) throws IOException {
      content.truncate(size);
    }

    @Override
    public void force(boolean metaData) throws IOException {
      file.getFD().sync();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
      return file.getChannel().tryLock(position, size, shared);
    }

    /// Verifies the whole file before closing it. Otherwise, the shutdown marker would record the
    /// checksum of a corrupted file, and the next open would accept that file.
    @Override
    protected synchronized void implCloseChannel() throws IOException {
      try (file) {
        content.verify();
      }
    }
  }
}
