// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.regex.Matcher.quoteReplacement;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.pawl.domain.fault.Sentinel;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A reason for which a command can be refused at apply time. Each slice has an enum of them. */
public interface RefusalCode {
  Format format();

  /** Starts the layout of a refusal. */
  static Layout code(int code) {
    return new Layout(code, ImmutableList.of(), ImmutableList.of());
  }

  /**
   * What the state stores: a code, some names, and then some numbers. Never add, remove or reorder
   * the arguments of a code, and never reuse a code. The arguments' labels are not stored.
   */
  @Immutable
  record Layout(int code, ImmutableList<String> names, ImmutableList<String> numbers) {
    public Layout withNames(String... labels) {
      return new Layout(code, ImmutableList.copyOf(labels), numbers);
    }

    public Layout withNumbers(String... labels) {
      return new Layout(code, names, ImmutableList.copyOf(labels));
    }

    private int indexOf(String label) {
      return Stream.concat(names.stream(), numbers.stream()).toList().indexOf(label);
    }
  }

  /**
   * How a refusal is stored and reported.
   *
   * @param template refers to an argument as {@code {label}} or {@code {label:hex}}. It is not
   *     stored, so it can be reworded at any time
   */
  @Immutable
  record Format(Layout layout, Sentinel sentinel, String template) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)(:hex)?}");

    public Format {
      checkArgument(
          PLACEHOLDER.matcher(template).results().allMatch(it -> layout.indexOf(it.group(1)) >= 0),
          "The message of refusal %s has an unknown label.",
          layout.code());
    }

    /** Formats the message. The arguments are the names, followed by the numbers. */
    public String message(Object... arguments) {
      return PLACEHOLDER.matcher(template).replaceAll(it -> quoteReplacement(fill(it, arguments)));
    }

    private String fill(MatchResult placeholder, Object[] arguments) {
      Object argument = arguments[layout.indexOf(placeholder.group(1))];
      return placeholder.group(2) == null
          ? argument.toString()
          : "%016x".formatted((Long) argument);
    }
  }
}
