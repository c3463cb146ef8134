// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/** Creates a transaction that belongs to no command. */
public final class TransactionViolations {
  private TransactionViolations() {}

  static CommandTransaction create(WriteBuffer buffer, Slices slices) {
    return new CommandTransaction(buffer, slices, 1, WriteBuffer::excess);
  }
}
