// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import io.pawl.secrets.server.pipeline.MountLookup;
import io.pawl.secrets.server.state.mount.Mount;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pattern of a route. {@link Routes} describes the syntax. */
final class RoutePattern {
  private static final String API_ROOT = "/v1/";

  private static final Pattern SYNTAX =
      Pattern.compile(
          "(\\{(?<type>\\w+)}/)?(?<before>[^*+?]*)((?<wildcard>[*+])(?<after>[^?]*))?"
              + "(\\?(?<parameter>\\w+)(=(?<value>.*))?)?");

  private final String text;
  private final Optional<String> mountType;
  private final String before;
  private final String wildcard;
  private final String after;
  private final Optional<String> parameter;
  private final Optional<String> value;

  RoutePattern(String text) {
    Matcher parts = SYNTAX.matcher(text);
    checkArgument(parts.matches(), "Invalid route pattern %s.", text);
    this.text = text;
    mountType = Optional.ofNullable(parts.group("type"));
    before = parts.group("before");
    wildcard = Strings.nullToEmpty(parts.group("wildcard"));
    after = Strings.nullToEmpty(parts.group("after"));
    parameter = Optional.ofNullable(parts.group("parameter"));
    value = Optional.ofNullable(parts.group("value"));
  }

  Optional<Call.Match> match(String path, MountLookup mounts) {
    if (mountType.isEmpty()) {
      return match(path, Optional.empty());
    }
    if (!path.startsWith(API_ROOT)) {
      return Optional.empty();
    }
    String mounted = path.substring(API_ROOT.length());
    return mounts
        .covering(mounted)
        .filter(mount -> mount.type().toString().equals(mountType.get()))
        .flatMap(
            mount -> {
              // The path of the mount itself may lack the trailing slash.
              int end = Math.min(mounted.length(), mount.path().length());
              return match(mounted.substring(end), Optional.of(mount));
            });
  }

  private Optional<Call.Match> match(String path, Optional<Mount> mount) {
    int end = path.length() - after.length();
    if (end < before.length() || !path.startsWith(before) || !path.endsWith(after)) {
      return Optional.empty();
    }
    String middle = path.substring(before.length(), end);
    boolean fits =
        switch (wildcard) {
          case "*" -> true;
          case "+" -> !middle.isEmpty() && !middle.contains("/");
          default -> middle.isEmpty();
        };
    return fits ? Optional.of(new Call.Match(mount, middle)) : Optional.empty();
  }

  boolean isBelowMount() {
    return mountType.isPresent();
  }

  boolean matchesQuery(Call call) {
    if (parameter.isEmpty()) {
      return true;
    }
    Optional<String> sent = call.parameter(parameter.get());
    return value.isPresent() ? sent.equals(value) : sent.isPresent();
  }

  @Override
  public String toString() {
    return text;
  }
}
