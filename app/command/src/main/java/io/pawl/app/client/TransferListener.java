// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

/// Follows the transfer of a file. It is called on the thread that has started the transfer.
@FunctionalInterface
public interface TransferListener {
  void transferred(long bytes, long totalBytes);
}
