// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import com.google.common.primitives.Chars;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// The plaintext of one node of the tree: sorted *cells* behind an array of their offsets, so that
/// a search needs no parsing. A leaf's cells are rows, and a branch's cells point to its children.
/// A page is immutable, and has at least one cell.
///
/// ```
/// page        the offset u16 of each cell, and of the end of the last | cells | padding
/// cell        key_len u16 | key | kind u8 | payload
/// payload     inline 0      value
///             overflow 1    value_len u32 | the reference to a page that holds only the value
///             child 2       the reference to a page whose lowest key is this one
///             removal 3     nothing; occurs only in a memtable
/// ```
///
/// Only authenticated bytes become a page, so this class does not validate them.
@SuppressWarnings("ArrayRecordComponent") // Pages and cells are never compared for equality.
record TreePage(byte[] bytes) {
  private static final int OFFSET_BYTES = Character.BYTES;

  static TreePage of(List<Cell> cells) {
    int offset = OFFSET_BYTES * (cells.size() + 1);
    ByteBuffer out = ByteBuffer.allocate(OFFSET_BYTES + sizeOf(cells));
    for (Cell cell : cells) {
      out.putChar((char) offset);
      out.put(offset, cell.array(), cell.from(), cell.length());
      offset += cell.length();
    }
    out.putChar(Chars.checkedCast(offset));
    return new TreePage(out.array());
  }

  /// The bytes that a cell takes in a page.
  static int sizeOf(Cell cell) {
    return OFFSET_BYTES + cell.length();
  }

  static int sizeOf(List<Cell> cells) {
    return cells.stream().mapToInt(TreePage::sizeOf).sum();
  }

  int cellCount() {
    return offset(0) / OFFSET_BYTES - 1;
  }

  Cell cell(int index) {
    return new Cell(bytes, offset(index), offset(index + 1));
  }

  private int offset(int index) {
    return u16(bytes, OFFSET_BYTES * index);
  }

  private static int u16(byte[] array, int at) {
    return Chars.fromBytes(array[at], array[at + 1]);
  }

  boolean isLeaf() {
    return !cell(0).isChild();
  }

  /// Returns the index of the first cell whose key is at least this one, or else the count.
  int ceilingIndex(byte[] key) {
    int low = 0;
    int high = cellCount();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (cell(middle).compareKeyTo(key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /// Returns the index of the child that a key belongs to. The first also takes all lower keys.
  int childIndex(byte[] key) {
    int ceiling = ceilingIndex(key);
    return hasKeyAt(ceiling, key) ? ceiling : Math.max(0, ceiling - 1);
  }

  boolean hasKeyAt(int index, byte[] key) {
    return index < cellCount() && cell(index).compareKeyTo(key) == 0;
  }

  /// A key and its payload, as a slice of a page or of an array of its own.
  record Cell(byte[] array, int from, int to) {
    private static final byte INLINE = 0;
    private static final byte OVERFLOW = 1;
    private static final byte CHILD = 2;
    private static final byte REMOVAL = 3;

    /// Returns the cell that fills an array.
    static Cell filling(byte[] array) {
      return new Cell(array, 0, array.length);
    }

    static Cell removal(byte[] key) {
      return of(key, REMOVAL, Bytes.EMPTY);
    }

    static Cell inline(byte[] key, Bytes value) {
      return of(key, INLINE, value);
    }

    static Cell overflow(byte[] key, int valueLength, PageRef page) {
      ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES + PageRef.LENGTH);
      page.writeTo(payload.putInt(valueLength));
      return of(key, OVERFLOW, Bytes.wrap(payload.array()));
    }

    static Cell child(byte[] lowestKey, PageRef page) {
      ByteBuffer payload = ByteBuffer.allocate(PageRef.LENGTH);
      page.writeTo(payload);
      return of(lowestKey, CHILD, Bytes.wrap(payload.array()));
    }

    private static Cell of(byte[] key, byte kind, Bytes payload) {
      ByteBuffer out = ByteBuffer.allocate(Character.BYTES + key.length + 1 + payload.length());
      out.putChar(Chars.checkedCast(key.length)).put(key).put(kind);
      return filling(out.put(ByteViews.bufferOf(payload)).array());
    }

    int length() {
      return to - from;
    }

    private int keyStart() {
      return from + Character.BYTES;
    }

    private int keyEnd() {
      return keyStart() + u16(array, from);
    }

    private int payloadStart() {
      return keyEnd() + 1;
    }

    byte[] key() {
      return Arrays.copyOfRange(array, keyStart(), keyEnd());
    }

    int compareKeyTo(byte[] key) {
      return Arrays.compareUnsigned(array, keyStart(), keyEnd(), key, 0, key.length);
    }

    int compareKeyTo(Cell other) {
      return Arrays.compareUnsigned(
          array, keyStart(), keyEnd(), other.array, other.keyStart(), other.keyEnd());
    }

    boolean isChild() {
      return array[keyEnd()] == CHILD;
    }

    boolean isRemoval() {
      return array[keyEnd()] == REMOVAL;
    }

    boolean isOverflow() {
      return array[keyEnd()] == OVERFLOW;
    }

    int valueLength() {
      return isOverflow() ? ByteBuffer.wrap(array).getInt(payloadStart()) : to - payloadStart();
    }

    Bytes inlineValue() {
      return ByteViews.of(array, payloadStart(), to);
    }

    /// The child, or the page of an overflowing value.
    PageRef ref() {
      return PageRef.read(ByteBuffer.wrap(array, to - PageRef.LENGTH, PageRef.LENGTH));
    }
  }
}
