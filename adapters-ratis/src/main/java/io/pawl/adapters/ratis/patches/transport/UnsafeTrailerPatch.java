// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.transport;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.function.CheckedFunction;

/// Removes a peer's exception from the trailers of a failed call, before Ratis sees them.
///
/// Ratis would deserialize one trailer without a filter, and load the class that another one names,
/// only to log the result. The call's status still has the exception's message.
public final class UnsafeTrailerPatch implements ClientInterceptor {
  /// These identify the request that has failed. All other trailers are dropped.
  private static final Set<Metadata.Key<?>> ALLOWED = Set.of(GrpcUtil.CALL_ID, GrpcUtil.HEARTBEAT);

  private static final List<RatisField> STUBS =
      List.of(RatisField.ASYNC_STUB, RatisField.BLOCKING_STUB, RatisField.HEARTBEAT_STUB);

  private UnsafeTrailerPatch() {}

  /// Filters all outgoing calls of a server that has not yet created a client.
  public static void install(RaftServerRpc rpc) {
    // Ratis creates its map of clients lazily, once the server has an id.
    RatisField.CLIENTS.decorate(rpc, UnsafeTrailerPatch::filterClients);
  }

  private static Object filterClients(Object clients) {
    @SuppressWarnings("unchecked") // This is the field's declared type.
    var stock =
        (CheckedFunction<RaftPeer, Object, IOException>) RatisField.CLIENT_FACTORY.get(clients);
    CheckedFunction<RaftPeer, Object, IOException> filtering =
        peer -> filterStubs(stock.apply(peer));
    RatisField.CLIENT_FACTORY.set(clients, filtering);
    return clients;
  }

  private static Object filterStubs(Object client) {
    for (RatisField field : STUBS) {
      AbstractStub<?> stub = (AbstractStub<?>) field.get(client);
      field.set(client, stub.withInterceptors(new UnsafeTrailerPatch()));
    }
    return client;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(filtering(listener), headers);
      }
    };
  }

  private static <R> ClientCall.Listener<R> filtering(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onClose(Status status, Metadata trailers) {
        Metadata allowed = new Metadata();
        allowed.merge(trailers, ALLOWED);
        super.onClose(status, allowed);
      }
    };
  }
}
