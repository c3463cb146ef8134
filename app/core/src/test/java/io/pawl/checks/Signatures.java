// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import io.pawl.domain.visibility.Api;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Renders what a type exposes to other packages, much as in Java and with qualified names.
final class Signatures {
  /// The modifiers that matter to a user. Whatever is not protected is public.
  private static final int MODIFIERS =
      Modifier.PROTECTED | Modifier.ABSTRACT | Modifier.STATIC | Modifier.FINAL;

  private Signatures() {}

  /// Returns the declaration of a type, followed by its fields, constructors and methods.
  static List<String> of(Class<?> type) {
    return Stream.of(
            Stream.of(declaration(type)),
            render(
                withHiddenSupertypes(type).flatMap(it -> Stream.of(it.getDeclaredFields())),
                Signatures::field),
            render(Stream.of(type.getDeclaredConstructors()), Signatures::executable),
            render(
                withHiddenSupertypes(type)
                    .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                    .filter(method -> !isImplicit(method)),
                Signatures::executable))
        .flatMap(lines -> lines)
        .map(line -> line.replaceAll("(@[\\w.$]+)\\(\\)", "$1"))
        .distinct()
        .toList();
  }

  static boolean isExposed(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /// A user cannot name a package-private supertype, but can use the members inherited from it.
  static Stream<Class<?>> withHiddenSupertypes(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.<Class<?>>concat(
                Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(supertype -> !isExposed(supertype.getModifiers()))
            .flatMap(Signatures::withHiddenSupertypes));
  }

  private static <M extends Member> Stream<String> render(
      Stream<M> members, Function<M, String> renderer) {
    return members
        .filter(member -> isExposed(member.getModifiers()) && !member.isSynthetic())
        .sorted(comparing((M member) -> member.getName()).thenComparing(renderer))
        .map(renderer);
  }

  /// Every class, or every enum, has these methods.
  private static boolean isImplicit(Method method) {
    return method.getName().matches("equals|hashCode|toString")
        || (method.getDeclaringClass().isEnum() && method.getName().matches("values|valueOf"));
  }

  private static String declaration(Class<?> type) {
    Stream<AnnotatedType> superclasses =
        withHiddenSupertypes(type)
            .filter(it -> !it.isEnum() && !it.isRecord() && it.getSuperclass() != Object.class)
            .flatMap(it -> Stream.ofNullable(it.getAnnotatedSuperclass()));
    Stream<AnnotatedType> interfaces =
        withHiddenSupertypes(type).flatMap(it -> Stream.of(it.getAnnotatedInterfaces()));
    return words(
        annotations(type),
        kind(type),
        type.getName() + typeParameters(type.getTypeParameters()),
        list("extends ", superclasses.filter(Signatures::isShown), ""),
        list(
            type.isInterface() ? "extends " : "implements ",
            interfaces.filter(Signatures::isShown),
            ""));
  }

  /// A hidden supertype is shown only if it is generic, because inherited members use its
  /// arguments.
  private static boolean isShown(AnnotatedType supertype) {
    return !(supertype.getType() instanceof Class<?> plain) || isExposed(plain.getModifiers());
  }

  private static String kind(Class<?> type) {
    if (type.isEnum()) {
      return "enum";
    }
    if (type.isRecord()) {
      return "record";
    }
    String sealed = type.isSealed() ? "sealed" : "";
    return type.isInterface()
        ? words(sealed, "interface")
        : words(modifiers(type.getModifiers()), sealed, "class");
  }

  private static String field(Field field) {
    return field.isEnumConstant()
        ? words(annotations(field), field.getName())
        : words(
            annotations(field),
            modifiers(field.getModifiers()),
            field.getAnnotatedType().toString(),
            field.getName());
  }

  private static String executable(Executable code) {
    boolean isMethod = code instanceof Method;
    String name = isMethod ? code.getName() : code.getDeclaringClass().getSimpleName();
    return words(
        annotations(code),
        modifiers(code.getModifiers()),
        typeParameters(code.getTypeParameters()),
        isMethod ? code.getAnnotatedReturnType().toString() : "",
        Stream.of(code.getParameters())
            .map(Signatures::parameter)
            .collect(joining(", ", name + "(", ")")),
        list("throws ", Stream.of(code.getAnnotatedExceptionTypes()), ""));
  }

  private static String parameter(Parameter parameter) {
    String type = parameter.getAnnotatedType().toString();
    return words(
        annotations(parameter), parameter.isVarArgs() ? type.replaceFirst("\\[]$", "...") : type);
  }

  private static String typeParameters(TypeVariable<?>[] variables) {
    return list("<", Stream.of(variables).map(Signatures::typeParameter), ">");
  }

  private static String typeParameter(TypeVariable<?> variable) {
    String bounds =
        Stream.of(variable.getAnnotatedBounds()).map(Objects::toString).collect(joining(" & "));
    return words(
        annotations(variable),
        variable.getName(),
        bounds.equals("java.lang.Object") ? "" : "extends " + bounds);
  }

  private static String annotations(AnnotatedElement element) {
    return Stream.of(element.getDeclaredAnnotations())
        .filter(annotation -> !(annotation instanceof Api))
        .map(Objects::toString)
        .collect(joining(" "));
  }

  private static String modifiers(int modifiers) {
    return Modifier.toString(modifiers & MODIFIERS);
  }

  /// Returns nothing, not even the prefix and the suffix, if there are no items.
  private static String list(String prefix, Stream<?> items, String suffix) {
    String joined = items.map(Objects::toString).collect(joining(", "));
    return joined.isEmpty() ? "" : prefix + joined + suffix;
  }

  private static String words(String... words) {
    return Stream.of(words).filter(word -> !word.isEmpty()).collect(joining(" "));
  }
}
