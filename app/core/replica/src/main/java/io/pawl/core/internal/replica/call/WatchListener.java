// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.domain.fault.Fault;

/// Receives a watch's results and outages, one at a time, and finally any failure.
public interface WatchListener<T> {
  void onResult(T result) throws Exception;

  /// Reports that the last result may be outdated, until the next one arrives.
  void onStale(Fault reason) throws Exception;

  void onFailure(Throwable cause) throws Exception;
}
