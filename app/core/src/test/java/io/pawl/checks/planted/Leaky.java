// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.planted;

import com.google.common.collect.ImmutableList;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.TestInfo;

/// An API in an unmarked package, which exposes a different forbidden type in each possible way.
@Api(Audience.APPLICATIONS)
@Internals.OnType
public abstract class Leaky<T extends Internals.ClassBound> extends HiddenBase
    implements Supplier<Internals.SupertypeArgument>, Internals.Supertype {
  public static final List<Internals.InField> FIELD = List.of();

  protected Leaky(Internals.InConstructor unused) {}

  public abstract Internals.Returned returns();

  protected abstract void accepts(
      Internals.InArray[] array, List<? super Internals.InWildcard> list);

  public abstract <B extends Internals.MethodBound> List<B> bounds(B value)
      throws Internals.ThrownException;

  @Internals.OnMethod(Internals.InAnnotation.class)
  public abstract List<@Internals.OnTypeUse String> annotated(@Internals.OnParameter int value);

  public abstract Bytes ofAnotherAudience();

  public abstract ImmutableList<String> ofALibrary();

  public abstract TestInfo ofATestLibrary();

  abstract Internals.NotExposed packagePrivate();

  /// Inherits its audience.
  public interface Nested {
    Internals.InNestedType get();
  }
}
