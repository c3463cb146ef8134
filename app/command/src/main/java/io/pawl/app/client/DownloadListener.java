// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

/// Follows the download of a backup. It is called after each chunk, on the thread that downloads.
@FunctionalInterface
public interface DownloadListener {
  void downloaded(long bytes, long totalBytes);
}
