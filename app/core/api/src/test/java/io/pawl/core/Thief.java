// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import com.google.crypto.tink.subtle.AesSiv;
import com.google.crypto.tink.subtle.Hkdf;
import com.google.crypto.tink.subtle.PrfAesCmac;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Has stolen KEKs and disks, and decrypts all that they yield. The thief knows the documented
/// formats, but uses none of Pawl's readers, which would see only the live data.
///
/// Bytes are held as Latin-1 strings, which makes them easy to search.
public final class Thief {
  private static final int WRAPPED_LENGTH = 60;

  /// Every wrapped data key follows its length.
  private static final String BEFORE_WRAPPED_KEY = "\0\0\0" + (char) WRAPPED_LENGTH;

  private static final String SNAPSHOT_MAGIC = "PAWLSNP1";
  private static final int SNAPSHOT_CLUSTER_OFFSET = 9;
  private static final int SNAPSHOT_KEY_ID_OFFSET = 25;
  private static final int SNAPSHOT_HEADER_LENGTH = 37 + WRAPPED_LENGTH;
  private static final int STORE_KEY_ID_OFFSET = 1;
  private static final int SIV_TAG_LENGTH = 16;
  private static final int CHUNK_LENGTH = SIV_TAG_LENGTH + (64 << 10);

  private final List<byte[]> keks = new ArrayList<>();

  private final Map<Integer, byte[]> dataKeys = new HashMap<>();

  /// The headers of the stores whose pages the thief can decrypt.
  private final Set<String> stores = new HashSet<>();

  /// Every file, and everything that has been decrypted.
  private final Set<String> loot = new HashSet<>();

  /// The headers and pages of stores, including those that were deleted or replaced.
  private final List<EngineFiles.StoredRow> storedRows = new ArrayList<>();

  private final Set<String> clusters = new HashSet<>();

  public Thief(Path... kekFiles) throws IOException {
    for (Path file : kekFiles) {
      keks.add(Files.readAllBytes(file));
    }
  }

  /// Reads every byte in a directory, and decrypts until no further key turns up.
  @CanIgnoreReturnValue
  public Thief steal(Path directory) throws IOException, GeneralSecurityException {
    for (Path path : TestDirectories.listRecursively(directory)) {
      if (Files.isRegularFile(path)) {
        String file = text(Files.readAllBytes(path));
        loot.add(file);
        if (isSnapshot(file)) {
          clusters.add(text(slice(file, SNAPSHOT_CLUSTER_OFFSET, 16)));
        }
        storedRows.addAll(EngineFiles.rowsIn(path));
      }
      // Ratis names a directory after the cluster.
      for (Path name : path) {
        if (name.toString().matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
          clusters.add(text(HexFormat.of().parseHex(name.toString().replace("-", ""))));
        }
      }
    }
    loot.addAll(storeHeaders()); // An engine may have compressed them in its files.
    openEverything();
    return this;
  }

  /// The ids of the data keys that the thief has unwrapped.
  public List<Long> dataKeys() {
    return dataKeys.keySet().stream().map(Integer::toUnsignedLong).toList();
  }

  /// Identifies each generation of a store that the thief has decrypted.
  public Set<String> stores() {
    return stores;
  }

  public boolean hasRead(String plaintext) {
    return loot.stream().anyMatch(it -> it.contains(plaintext));
  }

  private List<String> storeHeaders() {
    return storedRows.stream()
        .filter(row -> text(row.key()).equals("store"))
        .map(row -> text(row.value()))
        .distinct()
        .toList();
  }

  /// Tries the key of each store on every row, and so also opens pages that no tree refers to.
  private void openStores() throws GeneralSecurityException {
    for (String header : storeHeaders()) {
      byte[] storageKey =
          dataKeys.get(Ints.fromByteArray(slice(header, STORE_KEY_ID_OFFSET, Integer.BYTES)));
      if (storageKey != null) {
        AesSiv cipher = new AesSiv(sivKey(storageKey, "pawl.page.v1" + header));
        for (EngineFiles.StoredRow row : storedRows) {
          try {
            loot.add(text(cipher.decryptDeterministically(row.value(), row.key())));
            stores.add(header);
          } catch (GeneralSecurityException notAPageOfThisStore) {
            // The key of another store may open it.
          }
        }
      }
    }
  }

  private static byte[] sivKey(byte[] key, String label) throws GeneralSecurityException {
    return Hkdf.computeHkdf("HmacSha256", key, new byte[0], bytes(label), 64);
  }

  /// Each round can uncover a layer. For example, a snapshot's header yields its storage key, its
  /// key ring then yields the raft keys, and those open the commits in a log.
  private void openEverything() throws GeneralSecurityException {
    Set<String> visited = new HashSet<>();
    while (!visited.containsAll(loot)) {
      List<String> fresh = loot.stream().filter(it -> !visited.contains(it)).toList();
      int keysBefore = dataKeys.size();
      fresh.forEach(this::unwrapDataKeys);
      List<String> unopened = dataKeys.size() > keysBefore ? List.copyOf(loot) : fresh;
      visited.addAll(fresh);
      openStores();
      for (String bytes : unopened) {
        openSnapshot(bytes);
        openEnvelopes(bytes);
      }
    }
  }

  /// Tries everything that looks like a wrapped key, with every id that precedes it closely.
  private void unwrapDataKeys(String bytes) {
    for (int at : occurrences(BEFORE_WRAPPED_KEY, bytes)) {
      int start = at + BEFORE_WRAPPED_KEY.length();
      byte[] wrapped = slice(bytes, start, WRAPPED_LENGTH);
      for (int idAt = Math.max(0, at - 48); idAt + Integer.BYTES <= at; idAt++) {
        int id = Ints.fromByteArray(slice(bytes, idAt, Integer.BYTES));
        unwrap(wrapped, id, 1)
            .or(() -> unwrap(wrapped, id, 2))
            .ifPresent(key -> dataKeys.put(id, key));
      }
    }
  }

  private Optional<byte[]> unwrap(byte[] wrapped, int id, int purpose) {
    for (byte[] kek : keks) {
      for (String cluster : clusters) {
        try {
          Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
          gcm.init(
              Cipher.DECRYPT_MODE,
              new SecretKeySpec(kek, "AES"),
              new GCMParameterSpec(128, Arrays.copyOf(wrapped, 12)));
          gcm.updateAAD(
              bytes("pawl.kek.v1" + cluster + text(Ints.toByteArray(id)) + (char) purpose));
          return Optional.of(
              gcm.doFinal(
                  Arrays.copyOfRange(Arrays.copyOf(wrapped, WRAPPED_LENGTH), 12, WRAPPED_LENGTH)));
        } catch (GeneralSecurityException wrongGuess) {
          // Try the next one.
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isSnapshot(String file) {
    return file.startsWith(SNAPSHOT_MAGIC) && file.length() > SNAPSHOT_HEADER_LENGTH;
  }

  /// Decrypts a snapshot or a backup, even if it is incomplete.
  private void openSnapshot(String file) throws GeneralSecurityException {
    if (!isSnapshot(file)) {
      return;
    }
    byte[] key =
        dataKeys.get(Ints.fromByteArray(slice(file, SNAPSHOT_KEY_ID_OFFSET, Integer.BYTES)));
    if (key == null) {
      return;
    }
    byte[] fileKey = sivKey(key, "pawl.file.v1");
    StringBuilder rows = new StringBuilder();
    for (int at = SNAPSHOT_HEADER_LENGTH; at + SIV_TAG_LENGTH < file.length(); at += CHUNK_LENGTH) {
      rows.append(text(decryptSiv(fileKey, slice(file, at, CHUNK_LENGTH))));
    }
    loot.add(rows.toString());
  }

  /// Decrypts AES-SIV as a counter mode, which starts at the tag with two of its bits cleared.
  private static byte[] decryptSiv(byte[] key, byte[] message) throws GeneralSecurityException {
    byte[] counter = Arrays.copyOf(message, SIV_TAG_LENGTH);
    counter[8] &= 0x7f;
    counter[12] &= 0x7f;
    return counterMode(Arrays.copyOfRange(key, 32, 64), counter)
        .doFinal(message, SIV_TAG_LENGTH, message.length - SIV_TAG_LENGTH);
  }

  /// Opens the commits in a log. An envelope has no length, so each is decrypted up to the next one
  /// under the same key.
  private void openEnvelopes(String bytes) throws GeneralSecurityException {
    for (Map.Entry<Integer, byte[]> key : dataKeys.entrySet()) {
      String header = "\2\0" + text(Ints.toByteArray(key.getKey()));
      for (String envelope : Iterables.skip(Splitter.on(header).split(bytes), 1)) {
        loot.add(text(decryptXaes(key.getValue(), bytes(envelope))));
      }
    }
  }

  /// Decrypts XAES-256-GCM as a counter mode, which needs neither the tag nor the associated data.
  private static byte[] decryptXaes(byte[] key, byte[] message) throws GeneralSecurityException {
    if (message.length < 24) {
      return new byte[0];
    }
    ByteBuffer derived = ByteBuffer.allocate(32);
    for (byte half = 1; half <= 2; half++) {
      ByteBuffer block =
          ByteBuffer.allocate(16).put(new byte[] {0, half, 'X', 0}).put(message, 0, 12);
      derived.put(new PrfAesCmac(key).compute(block.array(), 16));
    }
    byte[] counter = ByteBuffer.allocate(16).put(message, 12, 12).putInt(2).array();
    return counterMode(derived.array(), counter).doFinal(message, 24, message.length - 24);
  }

  private static Cipher counterMode(byte[] key, byte[] counter) throws GeneralSecurityException {
    Cipher ctr = Cipher.getInstance("AES/CTR/NoPadding");
    ctr.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(counter));
    return ctr;
  }

  private static List<Integer> occurrences(String part, String bytes) {
    return IntStream.iterate(bytes.indexOf(part), at -> at >= 0, at -> bytes.indexOf(part, at + 1))
        .boxed()
        .toList();
  }

  private static byte[] slice(String bytes, int start, int maxLength) {
    return bytes(bytes.substring(start, Math.min(bytes.length(), start + maxLength)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }
}
