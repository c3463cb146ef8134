// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.never;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.core.internal.replica.cluster.OperationContext;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.system.Scheduler;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Who may start a thread, when, and who may make one wait. ADR 0117 lists all threads.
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

  /// An operation can wait for minutes, and its locks would hold up other threads for that long. In
  /// a simulation, the next task that needed such a lock would stop the whole cluster.
  ///
  /// A method can wait only if it has an [OperationContext], so a class that passes one on counts
  /// as waiting too. The rule cannot see a lock under which another class runs a callback.
  static final ArchRule classes_that_wait_take_no_lock =
      classes()
          .that(describe("wait", type -> accessesAny(type, ThreadRules::waits)))
          .should(have(describe("no lock", type -> !takesALock(type))));

  private ThreadRules() {}

  private static boolean waits(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    // A full name includes the types of the owner and of the parameters.
    return access.getTarget().getFullName().contains(OperationContext.class.getName())
        || (owner.isAssignableTo(Scheduler.class) && access.getName().equals("waitFor"))
        || named("io.pawl.core.internal.replica.call.CallSequence").test(owner);
  }

  private static boolean takesALock(JavaClass type) {
    return !Bytecode.of(type.getName()).synchronizers().isEmpty()
        || accessesAny(type, access -> access.getTargetOwner().isAssignableTo(Lock.class));
  }

  private static boolean accessesAny(JavaClass type, Predicate<JavaAccess<?>> isMatch) {
    return type.getAccessesFromSelf().stream().anyMatch(isMatch);
  }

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
