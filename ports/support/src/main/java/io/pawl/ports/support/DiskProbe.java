// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.UUID;

/// Tests whether a disk works, by writing, syncing and reading a temporary file. A [SectorReader]
/// uses it to tell one bad sector from a disk that has failed as a whole.
final class DiskProbe {
  private DiskProbe() {}

  /// Throws unless the disk that holds `file` works. The temporary file is in the same directory.
  static void requireWorking(Path file) throws IOException {
    Path probe = file.resolveSibling("." + UUID.randomUUID() + DurableFile.TEMP_SUFFIX);
    try (FileChannel channel = createUncached(probe)) {
      // Direct I/O needs a buffer that is aligned to the block size.
      int size = Math.toIntExact(Files.getFileStore(file).getBlockSize());
      ByteBuffer block = ByteBuffer.allocateDirect(2 * size).alignedSlice(size).limit(size);
      channel.write(block);
      channel.force(true);
      channel.read(block.rewind(), /* position= */ 0);
    }
  }

  /// Bypasses the page cache if possible, because it would serve a read that the disk cannot.
  private static FileChannel createUncached(Path probe) throws IOException {
    try {
      return FileChannel.open(probe, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE, directIo());
    } catch (IOException
        | ReflectiveOperationException
        | UnsupportedOperationException noDirectIo) {
      // The file may exist by now, because Linux creates it before it refuses direct I/O.
      return FileChannel.open(probe, CREATE, READ, WRITE, DELETE_ON_CLOSE);
    }
  }

  /// Uses reflection, because the compiler's warning about this API cannot be suppressed.
  private static OpenOption directIo() throws ReflectiveOperationException {
    return (OpenOption)
        Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
  }
}
