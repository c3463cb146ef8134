// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Lists the code in Ratis that could harm the JVM, so that a new release cannot add any unnoticed.
/// If a test fails, find out whether a member can reach the new caller.
final class RatisBytecodeTest {
  private static final List<JavaAccess<?>> ACCESSES =
      new ClassFileImporter()
              .withImportOption(file -> !file.contains("/thirdparty/") && !file.contains("/proto/"))
              .importPackages("org.apache.ratis")
              .stream()
              .<JavaAccess<?>>flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
              .toList();

  @Test
  void no_caller_deserializes_what_a_peer_has_sent() {
    assertThat(callersOf("java.io.ObjectInputStream.<init>"))
        .containsExactlyInAnyOrder(
            // These read the trailers of a peer, after UnsafeTrailerPatch. Pawl sends snapshots
            // itself, so it reaches only the first.
            "GrpcLogAppender$AppendLogResponseHandler.onError",
            "GrpcLogAppender$InstallSnapshotResponseHandler.onError",
            "GrpcLogAppender.notifyInstallSnapshot",
            // These log a local failure of an incoming call. A gRPC client cannot send trailers.
            "GrpcClientProtocolService$OrderedRequestStreamObserver.onError",
            "GrpcClientProtocolService$RequestStreamObserver.onError",
            "GrpcServerProtocolService$ServerRequestStreamObserver.handleError",
            "GrpcServerProtocolService$ServerRequestStreamObserver.onError",
            "GrpcServerProtocolService.readIndex",
            "GrpcServerProtocolService.requestVote",
            "GrpcServerProtocolService.startLeaderElection",
            // These read back the server's own reply, to requests that PatchedServer rejects.
            "GrpcAdminProtocolService.groupManagement",
            "GrpcAdminProtocolService.leaderElectionManagement",
            "GrpcAdminProtocolService.setConfiguration",
            "GrpcAdminProtocolService.snapshotManagement",
            "GrpcAdminProtocolService.transferLeadership",
            "GrpcClientProtocolService$OrderedRequestStreamObserver.sendReply",
            "GrpcClientProtocolService$UnorderedRequestStreamObserver.processClientRequest",
            // These belong to RaftClient, which Pawl does not use.
            "DataStreamClientImpl$DataStreamOutputImpl.sendForward",
            "DataStreamClientImpl$DataStreamOutputImpl.writeAsyncImpl",
            "GrpcClientProtocolClient$AsyncStreamObservers$1.onError",
            "GrpcClientProtocolClient$AsyncStreamObservers$1.onNext",
            "GrpcClientProtocolClient.blockingCall",
            "GrpcClientRpc$1.onError",
            "GrpcClientRpc.sendRequest");
  }

  /// `SystemExitPatch` disables the first, and removes the handler that the second installs.
  @Test
  void only_a_failed_bind_and_an_uncaught_exception_exit() {
    assertThat(
            callersOf("java.lang.System.exit", "java.lang.Runtime.exit", "java.lang.Runtime.halt"))
        .containsExactlyInAnyOrder("GrpcServicesImpl.startImpl", "ExitUtils$States.<init>");
  }

  /// Returns the methods that call one of the targets, directly or through utility classes.
  private static Set<String> callersOf(String... targets) {
    Set<String> reached = new TreeSet<>(List.of(targets));
    Set<String> callers = new TreeSet<>();
    for (int known = 0; known < reached.size(); ) {
      known = reached.size();
      for (JavaAccess<?> access : ACCESSES) {
        if (reached.contains(access.getTargetOwner().getName() + "." + access.getName())) {
          String owner = access.getOriginOwner().getName();
          String caller = owner + "." + access.getOrigin().getName();
          if (owner.matches(".*Utils?")) {
            reached.add(caller);
          } else {
            callers.add(caller.substring(owner.lastIndexOf('.') + 1));
          }
        }
      }
    }
    return callers;
  }
}
