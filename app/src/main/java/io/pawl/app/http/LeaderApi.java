// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import io.pawl.app.client.Api;
import io.pawl.app.json.Json;
import io.pawl.app.service.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.Member;
import java.util.concurrent.CompletableFuture;

/** Answers on the leader. The status is 503 if this member does not lead. */
record LeaderApi(
    ClusterId cluster,
    State state,
    ValuesApi values,
    RegistryApi registry,
    AccessApi access,
    VaultApi vault) {

  /** Only asks for the newest revision. */
  static final String REVISION = "/v1/revision";

  CompletableFuture<Response> answer(Request request) {
    return Response.orProblem(() -> route(request))
        .thenApply(response -> permitted(request, response))
        .exceptionally(Response::problem)
        .thenApply(
            response ->
                MembersApi.isRecorded(request) ? request.trail().end(request, response) : response)
        .thenApply(response -> response.with(Response.REVISION, state.local().revision()));
  }

  /**
   * Checks a read once more: the rights can have changed until this member has confirmed that it
   * leads.
   */
  private static Response permitted(Request request, Response response) {
    if (request.isRead()) {
      request.caller().check();
    }
    return response;
  }

  private CompletableFuture<Response> route(Request request) {
    request.caller().check();
    String path = request.path();
    if (path.equals(REVISION)) {
      return state.read(
          request.thread(), tables -> Response.json(new Api.Changed(tables.revision())));
    }
    if (isIn(path, ValuesApi.VALUES)) {
      return values.answer(request);
    }
    if (isIn(path, RegistryApi.KEYS)) {
      return registry.keys(request);
    }
    if (isIn(path, RegistryApi.WRITERS)) {
      return registry.writers(request);
    }
    if (isIn(path, AccessApi.TOKENS) || isIn(path, AccessApi.RULES)) {
      return access.answer(request);
    }
    if (VaultAnswer.takes(path)) {
      return vault.answer(request);
    }
    if (isIn(path, MembersApi.MEMBERS)) {
      return members(request);
    }
    if (request.method().name().equals("POST") && path.equals(ValuesApi.TRANSACTIONS)) {
      return values.transaction(request);
    }
    throw Request.unknown();
  }

  /** Adds or removes a member, step by step. The request is repeated until this is done. */
  private CompletableFuture<Response> members(Request request) {
    String id = request.path().substring(MembersApi.MEMBERS.length());
    switch (request.method() + (id.length() > 1 ? " ID" : "")) {
      case "POST" -> {
        request.caller().requireMember();
        Api.Joining node = Json.read(request.body().toArray(), Api.Joining.class);
        if (!node.member()) {
          request.caller().names().add(node.id());
          request.trail().begin(request);
        }
        if (!node.cluster().equals(cluster.toString())) {
          throw new Fault(
              Sentinel.STATE_MISMATCH,
              "%s is of cluster %s, and this is %s.".formatted(node.id(), node.cluster(), cluster));
        }
        return state
            .log()
            .join(new Member(node.id(), node.listen(), node.address()), node.member())
            .thenApply(acknowledged -> Response.json(new Api.Joined(acknowledged)));
      }
      case "DELETE ID" -> {
        request.caller().requireOperator();
        request.trail().begin(request);
        return state
            .log()
            .remove(id.substring(1))
            .thenApply(removed -> Response.json(new Api.Changed(state.local().revision())));
      }
      default -> throw Request.unknown();
    }
  }

  private static boolean isIn(String path, String folder) {
    return path.startsWith(folder)
        && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
  }
}
