// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Looks up the members of Ratis' objects that are not public. */
final class Internals {
  private Internals() {}

  static Field field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  static Method method(Object owner, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = owner.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
