// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.internals;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import com.google.common.reflect.AbstractInvocationHandler;
import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts methods of a Ratis interface by name.
 *
 * <p>The compiler cannot check a method name in a string, so a rename in Ratis would silently
 * disable its handler. An interceptor checks the names when it is constructed instead. Construct it
 * at startup.
 */
public final class Interceptor<T> {
  private static final String REMEDY = "Use the Ratis version that Pawl was built with.";

  private final Class<T> type;
  private final Map<String, Handler> handlers;
  private final Handler fallback;

  /** Handles a call in place of the target. */
  @FunctionalInterface
  public interface Handler {
    @Nullable Object handle(Invocation invocation) throws Throwable;
  }

  /**
   * Creates an interceptor.
   *
   * @param handlers the handler for each method name
   * @param fallback handles all other methods
   * @throws IllegalStateException if a named method is missing or overloaded
   */
  public Interceptor(Class<T> type, Map<String, Handler> handlers, Handler fallback) {
    for (String name : handlers.keySet()) {
      List<Method> found =
          Stream.of(type.getMethods()).filter(method -> method.getName().equals(name)).toList();
      checkState(
          found.size() == 1,
          "Expected one method named %s in %s, but found %s. %s",
          name,
          type.getName(),
          found,
          REMEDY);
    }
    this.type = type;
    this.handlers = Map.copyOf(handlers);
    this.fallback = fallback;
  }

  /** Returns a proxy that passes calls for {@code target} to the handlers. */
  public T wrap(T target) {
    return Reflection.newProxy(type, new Dispatcher(target));
  }

  /** Returns the target of a proxy that {@link #wrap} created. */
  public static Object unwrap(Object proxy) {
    return ((Interceptor<?>.Dispatcher) Proxy.getInvocationHandler(proxy)).target;
  }

  /** An intercepted call. */
  public static final class Invocation {
    private final Object target;
    private final Method method;
    private final @Nullable Object[] arguments;

    private Invocation(Object target, Method method, @Nullable Object[] arguments) {
      this.target = target;
      this.method = method;
      this.arguments = arguments;
    }

    public Method method() {
      return method;
    }

    public <A> A firstArgument(Class<A> argumentType) {
      return argumentType.cast(requireNonNull(arguments[0]));
    }

    /** Forwards the call to the target, and returns or throws whatever the target does. */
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
      Handler handler = handlers.getOrDefault(method.getName(), fallback);
      return handler.handle(new Invocation(target, method, arguments));
    }
  }
}
