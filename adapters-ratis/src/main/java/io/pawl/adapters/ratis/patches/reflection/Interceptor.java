// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import static java.util.Objects.requireNonNull;

import com.google.common.reflect.AbstractInvocationHandler;
import com.google.common.reflect.Reflection;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stands in for an object behind one of Ratis' interfaces, and passes each call to a handler.
public final class Interceptor extends AbstractInvocationHandler {
  private final Object target;
  private final Map<Executable, Handler> handlers;
  private final Handler fallback;

  /// Handles a call in place of the target.
  @FunctionalInterface
  public interface Handler {
    @Nullable Object handle(Invocation invocation) throws Throwable;
  }

  /// An intercepted call.
  @SuppressWarnings("ArrayRecordComponent") // Calls are never compared for equality.
  public record Invocation(Object target, Method method, @Nullable Object[] arguments) {
    public String methodName() {
      return method.getName();
    }

    public Class<?> returnType() {
      return method.getReturnType();
    }

    public <A> A firstArgument(Class<A> argumentType) {
      return argumentType.cast(requireNonNull(arguments[0]));
    }

    /// Forwards the call to the target, and returns or throws whatever the target does.
    public @Nullable Object proceed() throws Throwable {
      try {
        return method.invoke(target, arguments);
      } catch (InvocationTargetException e) {
        throw requireNonNull(e.getCause());
      }
    }
  }

  private Interceptor(Object target, Map<RatisMethod, Handler> handlers, Handler fallback) {
    this.target = target;
    this.handlers =
        handlers.keySet().stream().collect(Collectors.toMap(RatisMethod::resolve, handlers::get));
    this.fallback = fallback;
  }

  /// Returns a proxy that passes calls for `target` to the handlers.
  ///
  /// @param fallback handles the methods that have no handler
  public static <T> T wrap(
      Class<T> type, T target, Map<RatisMethod, Handler> handlers, Handler fallback) {
    return Reflection.newProxy(type, new Interceptor(target, handlers, fallback));
  }

  /// Returns the target of a proxy that [#wrap] created.
  public static Object unwrap(Object proxy) {
    return ((Interceptor) Proxy.getInvocationHandler(proxy)).target;
  }

  @Override
  protected @Nullable Object handleInvocation(
      Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
    Handler handler = handlers.getOrDefault(method, fallback);
    return handler.handle(new Invocation(target, method, arguments));
  }
}
