// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;

/// Gives the patches access to Ratis' `StateMachineUpdater`, the thread that applies committed
/// entries. Ratis creates it when the division starts. Its class is not public, so it is an
/// `Object` here.
final class Updater {
  private Updater() {}

  /// Returns the updater of a division that has started. Never blocks.
  static Object of(RaftServer.Division division) {
    return ((Supplier<?>) RatisField.UPDATER.get(RatisField.SERVER_STATE.get(division))).get();
  }

  /// Compares the updater's state by its name, because the enum is not public.
  static boolean isInState(Object updater, String state) {
    return ((Enum<?>) RatisField.UPDATER_STATE.get(updater)).name().equals(state);
  }

  /// Changes the updater of a division that has not started yet, before its thread runs.
  static void onCreation(RaftServer.Division division, Consumer<Object> change) {
    RatisField.UPDATER.decorate(
        RatisField.SERVER_STATE.get(division),
        updater -> {
          change.accept(updater);
          return updater;
        });
  }
}
