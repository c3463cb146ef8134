// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Closes resources in the reverse order of their addition, even if some fail to close.
@Api(Audience.ADAPTERS)
public final class ResourceStack implements AutoCloseable {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  /// Passes a new stack to `constructor`, whose result becomes responsible for closing the
  /// resources. If `constructor` throws, this closes the resources that it has added so far.
  public static <T> T ownedBy(Function<ResourceStack, T> constructor) {
    ResourceStack stack = new ResourceStack();
    try {
      return constructor.apply(stack);
    } catch (RuntimeException | Error e) {
      stack.closeAfter(e);
      throw e;
    }
  }

  @CanIgnoreReturnValue
  public <T extends AutoCloseable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  /// Closes all resources and throws the first failure, with any others added as suppressed.
  @Override
  public void close() {
    @Nullable RuntimeException first = null;
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception | OutOfMemoryError e) {
        RuntimeException failure =
            e instanceof RuntimeException unchecked
                ? unchecked
                : new IllegalStateException("Failed to close a resource.", e);
        if (first == null) {
          first = failure;
        } else {
          first.addSuppressed(failure);
        }
      }
    }
    if (first != null) {
      throw first;
    }
  }

  /// Closes all resources while handling `failure`, which the caller then throws.
  public void closeAfter(Throwable failure) {
    closeAfter(failure, this);
  }

  /// Closes a resource while handling `failure`, which the caller then throws. An exception from
  /// closing is added to it as suppressed.
  public static void closeAfter(Throwable failure, AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      failure.addSuppressed(e);
    }
  }
}
