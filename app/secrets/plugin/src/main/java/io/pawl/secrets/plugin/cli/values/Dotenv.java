// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;
import static java.util.stream.Collectors.joining;

import com.google.common.base.CharMatcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes {@code .env} files. They have no standard, so this accepts the same common
 * subset as the web console, and expands nothing. Errors never quote a value.
 */
final class Dotenv {
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  /** Whitespace, comments and a byte order mark. */
  private static final Pattern BLANK = Pattern.compile("(?:[\\s\\uFEFF]++|#[^\\r\\n]*+)*+");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          """
          (?:export[\\ \\t]+)? (?<name>%s) [\\ \\t]* =
          (?: [\\ \\t]*+ (?: "(?<double>(?:[^"\\\\]++|\\\\.)*+)" | '(?<single>[^']*+)' )
              [\\ \\t]*+ (?=[\\#\\r\\n]|\\z)
            | (?![\\ \\t]*["']) (?<unquoted>[^\\r\\n]*+) )
          """
              .formatted(NAME),
          Pattern.COMMENTS | Pattern.DOTALL);

  private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\"\\\\$`])");

  private Dotenv() {}

  /** Returns the variables in order. Fails rather than skip a line that it cannot parse. */
  static Map<String, String> parse(String text) {
    Map<String, String> variables = new LinkedHashMap<>();
    Matcher assignment = ASSIGNMENT.matcher(text);
    for (int at = skipBlank(text, 0); at < text.length(); at = skipBlank(text, assignment.end())) {
      if (!assignment.region(at, text.length()).lookingAt()) {
        throw INPUT_MALFORMED.fault(
            "Line %s is not of the form NAME=value. Check it and its quotes.", lineOf(text, at));
      }
      if (variables.put(assignment.group("name"), valueOf(assignment)) != null) {
        throw INPUT_MALFORMED.fault("Line %s repeats a name.", lineOf(text, at));
      }
    }
    return variables;
  }

  private static int skipBlank(String text, int from) {
    Matcher blank = BLANK.matcher(text).region(from, text.length());
    return blank.lookingAt() ? blank.end() : from;
  }

  private static int lineOf(String text, int position) {
    return 1 + CharMatcher.is('\n').countIn(text.substring(0, position));
  }

  private static String valueOf(Matcher assignment) {
    String escaped = assignment.group("double");
    if (escaped != null) {
      return ESCAPE.matcher(escaped).replaceAll(Dotenv::unescape);
    }
    String literal = assignment.group("single");
    return literal != null
        ? literal
        : CharMatcher.anyOf(" \t")
            .trimFrom(assignment.group("unquoted").replaceFirst("(?s)[ \\t]#.*", ""));
  }

  private static String unescape(MatchResult escape) {
    return switch (escape.group(1)) {
      case "n" -> "\n";
      case "r" -> "\r";
      case "t" -> "\t";
      default -> Matcher.quoteReplacement(escape.group(1));
    };
  }

  /** Returns a file from which {@link #parse} and a POSIX shell read exactly these values. */
  static String format(Map<String, String> variables) {
    List<String> refused =
        variables.keySet().stream().filter(name -> !VariableNames.isExportable(name)).toList();
    if (!refused.isEmpty()) {
      throw INPUT_MALFORMED.fault(
          "These fields are not valid variable names, or can control a shell or its programs: '%s'."
              + " Rename them, or read each field with `pawl get PATH//FIELD`.",
          String.join("', '", refused));
    }
    variables.forEach(Dotenv::checkValue);
    return variables.entrySet().stream()
        .map(variable -> variable.getKey() + "=" + quote(variable.getValue()) + "\n")
        .collect(joining());
  }

  /** No variable can hold a NUL character, and a shell would silently alter the value. */
  static void checkValue(String variable, String value) {
    if (value.indexOf('\0') >= 0) {
      throw INPUT_MALFORMED.fault("The variable %s would contain a NUL character.", variable);
    }
  }

  /** Prefers single quotes, because tools disagree about the escapes in double quotes. */
  private static String quote(String value) {
    return value.contains("'")
        ? '"' + value.replaceAll("[\"\\\\$`]", "\\\\$0") + '"'
        : "'" + value + "'";
  }
}
