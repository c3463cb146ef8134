// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.visibility.Internal;
import java.lang.reflect.AnnotatedElement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The types that [Api] declares, with their nested types.
final class DeclaredApi {
  /// The classes and packages that are not internal by name, so that they need a marker.
  static final List<Class<?>> CANDIDATES =
      CoreSources.FILES.keySet().stream()
          .filter(name -> !name.startsWith("io.pawl.core.internal."))
          .<Class<?>>map(CoreSources::load)
          .toList();

  static final DeclaredApi CORE = new DeclaredApi(CANDIDATES);

  /// The JDK, and annotations for static analysis, which a user can compile without.
  private static final List<String> COMMON_PACKAGES =
      List.of("java.", "javax.", "org.jspecify.", "com.google.errorprone.annotations.");

  private static final List<String> TEST_PACKAGES =
      List.of("net.jqwik.api.", "org.junit.jupiter.api.");

  private static final Pattern QUALIFIED_NAME =
      Pattern.compile("\\b(?:[a-z]\\w*\\.)+([A-Z][\\w$]*(?:\\.[A-Z]\\w*)*)");

  /// In source code, a qualified name may be wrapped, and may end in a member or a wildcard.
  private static final Pattern NAME_IN_SOURCE =
      Pattern.compile("\\bio\\s*\\.\\s*pawl(\\s*\\.\\s*[\\w*]+)+");

  private final Map<Class<?>, Audience> audiences = new TreeMap<>(comparing(Class::getName));

  DeclaredApi(Collection<Class<?>> topLevelTypes) {
    for (Class<?> type : topLevelTypes) {
      AnnotatedElement nearest = isMarked(type) ? type : type.getPackage();
      Optional.ofNullable(nearest.getAnnotation(Api.class))
          .ifPresent(api -> addIfExposed(type, api.value()));
    }
  }

  private void addIfExposed(Class<?> type, Audience audience) {
    if (Signatures.isExposed(type.getModifiers()) && audiences.put(type, audience) == null) {
      Signatures.withHiddenSupertypes(type)
          .flatMap(owner -> Stream.of(owner.getDeclaredClasses()))
          .forEach(nested -> addIfExposed(nested, audience));
    }
  }

  /// Returns the packages of these types that are marked neither as API nor as internal.
  static Stream<String> unmarkedPackagesOf(Collection<Class<?>> types) {
    return types.stream()
        .map(Class::getPackage)
        .filter(it -> !isMarked(it))
        .map(Package::getName)
        .distinct();
  }

  private static boolean isMarked(AnnotatedElement element) {
    return element.isAnnotationPresent(Api.class) || element.isAnnotationPresent(Internal.class);
  }

  List<Class<?>> types() {
    return List.copyOf(audiences.keySet());
  }

  List<Class<?>> typesFor(Audience audience) {
    return types().stream().filter(type -> audiences.get(type) == audience).toList();
  }

  /// Describes each use of a type in a signature whose audience may not use that type.
  Stream<String> leaks(Audience audience) {
    return typesFor(audience).stream().flatMap(type -> leaksOf(type, audience));
  }

  private Stream<String> leaksOf(Class<?> type, Audience audience) {
    return Signatures.of(type).stream()
        .flatMap(signature ->
            QUALIFIED_NAME
                .matcher(signature)
                .results()
                .map(MatchResult::group)
                .filter(name -> !isAvailable(name, audience))
                .map(name ->
                    "%s exposes %s in: %s"
                        .formatted(type.getName(), name, withSimpleNames(signature))));
  }

  private boolean isAvailable(String className, Audience audience) {
    return COMMON_PACKAGES.stream().anyMatch(className::startsWith)
        || (audience == Audience.TESTS && TEST_PACKAGES.stream().anyMatch(className::startsWith))
        || availableTo(audience).map(Class::getName).anyMatch(className::equals);
  }

  /// Returns the names of Pawl's that source code mentions, but that its audience may not use.
  Stream<String> forbiddenNamesIn(String source, Audience audience) {
    return NAME_IN_SOURCE
        .matcher(source)
        .results()
        .map(name -> name.group().replaceAll("\\s", ""))
        .filter(name ->
            availableTo(audience).noneMatch(type -> (name + ".").startsWith(type.getName() + ".")));
  }

  private Stream<Class<?>> availableTo(Audience user) {
    return Stream.of(Audience.values())
        .filter(it -> it.compareTo(user) <= 0)
        .flatMap(it -> typesFor(it).stream());
  }

  /// Returns the signatures for an audience, in the form of its checked-in listing.
  String listing(Audience audience) {
    return typesFor(audience).stream().map(DeclaredApi::listingOf).collect(joining("\n"));
  }

  private static String listingOf(Class<?> type) {
    return Signatures.of(type).stream()
        .map(DeclaredApi::withSimpleNames)
        .collect(joining("\n  ", "// " + type.getPackageName() + "\n", "\n"));
  }

  private static String withSimpleNames(String signature) {
    return QUALIFIED_NAME.matcher(signature).replaceAll("$1").replace('$', '.');
  }
}
