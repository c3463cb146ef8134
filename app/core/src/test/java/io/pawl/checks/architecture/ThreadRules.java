// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.never;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.ports.support.ThreadOwner;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/// Who may start a thread, and when. ADR 0117 lists all threads.
final class ThreadRules {
  private static final Set<String> WAYS_TO_START_WORK =
      Set.of("start", "repeat", "execute", "submit", "schedule", "runAsync", "supplyAsync");

  /// A [ThreadOwner] hands out only plain executors, so nothing else can shut down a pool or change
  /// the order of a shutdown. The other exceptions configure the threads of Ratis and of Netty.
  static final ArchRule only_the_thread_owner_creates_threads =
      classes()
          .that(
              not(
                  named(
                      "io.pawl.ports.support.Pool",
                      "io.pawl.ports.support.ThreadOwner",
                      "io.pawl.ports.support.ThreadRole",
                      "io.pawl.ports.support.Timers",
                      "io.pawl.adapters.ratis.patches.replication.SlowHeartbeatPatch",
                      "io.pawl.adapters.ratis.patches.runtime.LingeringThreadsPatch",
                      "io.pawl.adapters.ratis.patches.runtime.WallClockPatch",
                      "io.pawl.adapters.ratis.transport.NetworkThreads",
                      "io.pawl.core.internal.node.peers.PeerListener")))
          .should(never("create a thread or manage a pool", ThreadRules::managesThreads));

  /// Otherwise, another thread could see an object whose fields have yet to be assigned.
  static final ArchRule constructors_start_no_work =
      classes()
          .that()
          .resideOutsideOfPackage("io.pawl.core.simulation..")
          .should(never("start work in a constructor", ThreadRules::startsWorkInAConstructor));

  private ThreadRules() {}

  private static boolean managesThreads(JavaAccess<?> access) {
    JavaClass target = access.getTargetOwner();
    if (resideInAPackage("io.pawl..").test(target)) {
      return false; // That class is checked itself.
    }
    boolean constructs = access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME);
    return (constructs && isAnyOf(target, Thread.class, Timer.class))
        || isAnyOf(
            target,
            ExecutorService.class,
            Executors.class,
            ThreadFactory.class,
            ThreadFactoryBuilder.class)
        || usesTheCommonPool(access);
  }

  private static boolean usesTheCommonPool(JavaAccess<?> access) {
    return isAnyOf(access.getTargetOwner(), CompletableFuture.class)
        && access.getName().endsWith("Async")
        && !access.getTarget().getFullName().contains("Executor");
  }

  private static boolean startsWorkInAConstructor(JavaAccess<?> access) {
    return access instanceof JavaMethodCall
        && access.getOrigin().isConstructor()
        && !access.isDeclaredInLambda()
        && WAYS_TO_START_WORK.contains(access.getName());
  }

  private static boolean isAnyOf(JavaClass type, Class<?>... candidates) {
    return Stream.of(candidates).anyMatch(type::isAssignableTo);
  }
}
