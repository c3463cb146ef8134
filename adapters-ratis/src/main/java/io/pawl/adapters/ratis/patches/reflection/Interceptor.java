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

/// Intercepts the methods of a Ratis interface.
public final class Interceptor<T> {
  private final Class<T> type;
  private final Map<Executable, Handler> handlers;
  private final Handler fallback;

  /// Handles a call in place of the target.
  @FunctionalInterface
  public interface Handler {
    @Nullable Object handle(Invocation invocation) throws Throwable;
  }

  /// Creates an interceptor.
  ///
  /// @param fallback handles the methods that have no handler
  public Interceptor(Class<T> type, Map<RatisMethod, Handler> handlers, Handler fallback) {
    this.type = type;
    this.handlers =
        handlers.keySet().stream().collect(Collectors.toMap(RatisMethod::resolve, handlers::get));
    this.fallback = fallback;
  }

  /// Returns a proxy that passes calls for `target` to the handlers.
  public T wrap(T target) {
    return Reflection.newProxy(type, new Dispatcher(target));
  }

  /// Returns the target of a proxy that [#wrap] created.
  public static Object unwrap(Object proxy) {
    return ((Interceptor<?>.Dispatcher) Proxy.getInvocationHandler(proxy)).target;
  }

  /// An intercepted call.
  public static final class Invocation {
    private final Object target;
    private final Method method;
    private final @Nullable Object[] arguments;

    private Invocation(Object target, Method method, @Nullable Object[] arguments) {
      this.target = target;
      this.method = method;
      this.arguments = arguments;
    }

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

  private final class Dispatcher extends AbstractInvocationHandler {
    private final Object target;

    Dispatcher(Object target) {
      this.target = target;
    }

    @Override
    protected @Nullable Object handleInvocation(
        Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
      Handler handler = handlers.getOrDefault(method, fallback);
      return handler.handle(new Invocation(target, method, arguments));
    }
  }
}
