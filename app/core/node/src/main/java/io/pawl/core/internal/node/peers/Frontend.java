// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.node.routes.PeerCall;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.node.routes.RouteContext;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.RequestError;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.WarningLimit;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes and authorizes the requests that arrive at a node's HTTP address.
///
/// Members and operators both have a certificate from the members' CA, but an operator's is
/// client-only. Either may send the [OperatorRequests]. A [PeerRoute] is for members only, unless
/// it merely monitors the cluster.
///
/// The frontend outlives the node's members, and responds even while none is serving.
public final class Frontend implements PeerListener.Handler {
  private static final Logger LOG = LoggerFactory.getLogger(Frontend.class);

  private final NodeSettings settings;
  private final Supplier<RouteContext> routeContext;
  private final OperatorRequests operators;
  private final WarningLimit warnings = new WarningLimit();

  public Frontend(
      NodeSettings settings, Supplier<RouteContext> routeContext, OperatorRequests operators) {
    this.settings = settings;
    this.routeContext = routeContext;
    this.operators = operators;
  }

  /// Accepts requests over HTTP, until the result is closed.
  ///
  /// @param credentials empty without TLS
  public AutoCloseable listen(Optional<MemberCredentials> credentials, ThreadOwner threads) {
    Executor workers = threads.pool(ThreadRole.PEER, ThreadOwner.UNLIMITED);
    PeerListener listener =
        new PeerListener(credentials.map(MemberCredentials::membersAndOperators), this, workers);
    return ResourceStack.ownedBy(opened -> {
      opened.add(listener).listen(settings.http());
      return listener;
    });
  }

  @Override
  public Record respond(IncomingRequest request) {
    return PeerRoute.find(request.method(), request.path(), request)
        .map(route -> respondToMember(route, request))
        .orElseGet(() -> respondToOperator(request));
  }

  private Record respondToMember(PeerRoute route, IncomingRequest request) {
    return Responder.respond(
        routeContext.get(), route, request, call -> authorize(route, call, request));
  }

  /// Throws unless the sender may make the call, and logs a change before it starts.
  private void authorize(PeerRoute route, PeerCall call, IncomingRequest request) {
    if (request.isFromOperator() && !call.isMonitoring()) {
      throw refuseOperator(call, request);
    }
    // A join is not logged, because every member repeats it every few seconds.
    if (route.writes() && route != PeerRoute.JOIN) {
      LOG.info("Member {} has requested {}.", request.describeSender(), route.path());
    }
    call.requiredSender().ifPresent(request::requireFrom);
  }

  private Fault refuseOperator(PeerCall call, IncomingRequest request) {
    if (warnings.permits(request.describeSender())) {
      LOG.warn(
          "Refused {} from operator {}. Only members send it, so check who has that certificate.",
          call.name(),
          request.describeSender());
    }
    return notPermitted(
        "Only a member may send this request, and a client-only certificate is an operator's.",
        "Give a member a certificate that allows both serverAuth and clientAuth.");
  }

  private Record respondToOperator(IncomingRequest request) {
    Supplier<Record> operation = operators.find(request).orElseThrow(this::unknownRoute);
    if (!settings.servesOperators()) {
      throw notPermitted(
          "The application has turned off the routes for operators.",
          "Use the application's own means of administration, or have it turn the routes on.");
    }
    if (request.sender().isEmpty()) {
      throw notPermitted(
          "This node runs without TLS, so it cannot authenticate an operator.",
          "Give every node, and the operator, a certificate from the members' CA.");
    }
    return operation.get();
  }

  private static Fault notPermitted(String reason, String remedy) {
    return Faults.withRemedy(RequestError.NOT_PERMITTED.fault(reason), remedy);
  }

  @Override
  public Fault unknownRoute() {
    return RequestError.REQUEST_MALFORMED.fault(
        "%s does not serve this request.", settings.name().value());
  }

  @Override
  public void addHeaders(BiConsumer<String, Object> response) {
    response.accept(OperatorApi.NODE_HEADER, true);
    routeContext.get().serving().ifPresent(replica -> addClusterHeaders(replica, response));
  }

  /// Tells an operator's client the revision, the cluster's ID and the URLs of its members.
  private static void addClusterHeaders(Replica replica, BiConsumer<String, Object> response) {
    long revision = replica.applier().revision();
    response.accept("Pawl-Revision", revision);
    // Omit the cluster while the state is empty, because this member may yet join another one.
    if (revision > 0) {
      String urls =
          replica.consensus().log().members().stream()
              .map(replica.ports().peers()::url)
              .collect(joining(","));
      response.accept("Pawl-Cluster", replica.clusterId() + " " + urls);
    }
  }
}
