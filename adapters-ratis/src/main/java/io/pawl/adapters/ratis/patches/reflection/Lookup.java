// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import static java.util.stream.Collectors.joining;

import io.pawl.domain.fault.LogError;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the fields and methods of Ratis' classes, or throws `LOG_UNSUPPORTED`. Classes are named
/// relative to `org.apache.ratis`, and types by their simple names, because most of them are not
/// public.
final class Lookup {
  private Lookup() {}

  /// @param declaration the type and the name, as in `boolean running`
  static Field field(String owner, String declaration) {
    return find(
        owner, declaration, Stream.of(load(owner).getDeclaredFields()), Lookup::declaration);
  }

  /// @param signature the name and the parameter types, as in `initLogEntry(long, long)`. A
  ///   constructor has the name `new`
  static Executable method(String owner, String signature) {
    Class<?> type = load(owner);
    // A proxy also receives the methods that its interface inherits.
    Method[] methods = type.isInterface() ? type.getMethods() : type.getDeclaredMethods();
    return find(
        owner,
        signature,
        Stream.<Executable>concat(Stream.of(methods), Stream.of(type.getDeclaredConstructors())),
        Lookup::signature);
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(
          "org.apache.ratis." + name, /* initialize= */ false, Lookup.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw LogError.LOG_UNSUPPORTED.fault(e, "Ratis has no class %s.", name);
    }
  }

  private static <M extends AccessibleObject> M find(
      String owner, String wanted, Stream<M> members, Function<M, String> describe) {
    List<M> found = members.filter(member -> describe.apply(member).equals(wanted)).toList();
    if (found.size() != 1 || !found.getFirst().trySetAccessible()) {
      throw LogError.LOG_UNSUPPORTED.fault("Cannot access `%s` in Ratis' %s.", wanted, owner);
    }
    return found.getFirst();
  }

  private static String declaration(Field field) {
    return field.getType().getSimpleName() + " " + field.getName();
  }

  private static String signature(Executable method) {
    String name = method instanceof Method ? method.getName() : "new";
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(joining(", ", name + "(", ")"));
  }
}
