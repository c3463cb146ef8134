// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.GlobalEventExecutor;

/// Ends the idle threads of the gRPC and Netty libraries inside Ratis. Both keep unused threads for
/// a second, and have no setting for less. Netty's thread is not even a daemon, so it delays the
/// exit of the JVM.
public final class LingeringThreadsPatch {
  private static final long NETTY_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private LingeringThreadsPatch() {}

  /// Makes these threads exit as soon as they have no work.
  public static void endPromptly() {
    shortenNettyIdleCheck();
    removeGrpcShutdownDelay();
  }

  /// Netty's thread exits when a periodic task finds it idle. This makes that task due now, and
  /// then after every [#NETTY_IDLE_NANOS].
  private static void shortenNettyIdleCheck() {
    Object idleCheck = RatisField.NETTY_IDLE_CHECK.get(GlobalEventExecutor.INSTANCE);
    // Netty stores a fixed delay as a negative period.
    RatisField.NETTY_TASK_PERIOD.set(idleCheck, -NETTY_IDLE_NANOS);
    RatisField.NETTY_TASK_DEADLINE.set(idleCheck, 0L);
  }

  private static void removeGrpcShutdownDelay() {
    RatisField.GRPC_DESTROYER_FACTORY.setFactory(
        RatisField.GRPC_RESOURCES.getStatic(), ImmediateDestroyer::new);
  }

  /// gRPC schedules the shutdown of a shared pool here, once the pool has no more users. This
  /// executor ignores the delay.
  private static final class ImmediateDestroyer extends ScheduledThreadPoolExecutor {
    ImmediateDestroyer() {
      super(1, Thread.ofPlatform().name("grpc-shared-destroyer").daemon().factory());
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable shutdown, long delay, TimeUnit unit) {
      return super.schedule(shutdown, 0, unit);
    }
  }
}
