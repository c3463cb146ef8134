// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import org.apache.ratis.server.RaftServer;

/// Tells whether Ratis is still loading a snapshot, so that the state machine can refuse the next
/// one until then.
///
/// Ratis tracks the reload of an installed snapshot in one flag, which it clears when the reload
/// ends. If the next snapshot is installed just before that, it is never loaded, although the log
/// has been purged up to it. The member would never apply another entry.
public final class LostReloadPatch {
  private LostReloadPatch() {}

  /// Whether Ratis has yet to finish loading the last snapshot that it installed.
  public static boolean isPending(RaftServer.Division division) {
    return Updater.isInState(Updater.of(division), "RELOAD");
  }
}
