// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/// A KEK in a [PrivateFile] of exactly 32 raw bytes. The key stays in memory until [#close] zeroes
/// it.
final class FileKek implements Kek {
  private final SecretBytes kek;

  private FileKek(SecretBytes kek) {
    this.kek = kek;
  }

  static FileKek open(Path file) {
    // Read one extra byte to detect a file that is too long.
    return new FileKek(
        new PrivateFile(file).read(SecretBytes.LENGTH + 1, bytes -> parse(file, bytes)));
  }

  private static SecretBytes parse(Path file, byte[] bytes) {
    if (bytes.length < SecretBytes.LENGTH) {
      throw KekError.KEK_MALFORMED.fault("%s has %s bytes.", file, bytes.length);
    }
    if (bytes.length > SecretBytes.LENGTH) {
      boolean isNewline = bytes[SecretBytes.LENGTH] == '\n';
      throw KekError.KEK_MALFORMED.fault(
          "%s has %s.", file, isNewline ? "a newline after the 32-byte key" : "more than 32 bytes");
    }
    return SecretBytes.copyOf(bytes, SecretAccess.granted());
  }

  static void generate(Path file) {
    byte[] key = new byte[SecretBytes.LENGTH];
    new SecureRandom().nextBytes(key);
    try {
      DurableFile.create(file, Bytes.wrap(key)); // Shares the array that is zeroed below.
    } catch (FileAlreadyExistsException e) {
      throw KekError.KEK_EXISTS.fault(e, "Refusing to overwrite %s.", file);
    } catch (IOException e) {
      throw KekError.KEK_UNAVAILABLE.fault(e, "Cannot create %s: %s.", file, PrivateFile.reason(e));
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  @Override
  public String kind() {
    return "file";
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    return KeyWrap.wrap(kek, binding, dek, WrapNonce.generate());
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    return KeyWrap.unwrap(kek, binding, wrapped);
  }

  @Override
  public String id() {
    return KeyWrap.id(kek);
  }

  @Override
  public void close() {
    kek.close();
  }
}
