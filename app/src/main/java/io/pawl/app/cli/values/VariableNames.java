// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.values;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;

import com.google.common.base.Ascii;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the author of a value from choosing an environment variable that loads code or redirects
 * traffic. Any program can give a variable such a meaning, so the lists cover only common ones.
 */
final class VariableNames {
  private static final Pattern VALID = Pattern.compile("[A-Za-z_]\\w*");

  /**
   * Requires a complete first word, so that a value's name cannot turn {@code L} into {@code LD_}.
   */
  private static final Pattern PREFIX = Pattern.compile("([A-Z][A-Z0-9]*)_([A-Z0-9_]*_)?");

  /** The first words of variables that control loaders, shells, runtimes and common tools. */
  private static final Pattern RESERVED_WORD =
      Pattern.compile(
          "LD|DYLD|GCONV|GLIBC|MALLOC|LC|XDG|BASH|ZSH|PROMPT|JAVA|JDK|JVM|MAVEN|GRADLE|SPRING|NODE|NPM"
              + "|YARN|PYTHON.*|PIP|PERL.*|RUBY.*|GEM|BUNDLE|PHP|LUA|DOTNET|CORECLR|CARGO|GIT|SSH|SUDO"
              + "|SSL|OPENSSL|CURL|REQUESTS|HTTPS?|ALL|DOCKER|AWS|VAULT|PAWL"
              + "|BUN|DENO|UV|ERL|ELIXIR|RUSTC|RUSTUP|CGO|COR|COMPLUS|GTK|GIO|QT|KRB5.*|R|TF|ANSIBLE");

  /** The shapes of other such variables, whatever their first word. */
  private static final Pattern RESERVED_AFFIX =
      Pattern.compile(
          "_.*|.*(PATH|PRELOAD|OPTS|_OPTIONS|_HOME|_PROXY|_COMMAND|_RSH|ASKPASS|EDITOR|PAGER)");

  /** Variables that are known to be dangerous, rather than only named like such a variable. */
  private static final Pattern RESERVED_NAME =
      Pattern.compile(
          "ENV|IFS|HOME|SHELL|PS[0-4]|ZDOTDIR|TMPDIR|VISUAL|BROWSER|CC|CXX|MAKEFILES|VIMINIT"
              + "|LESS(OPEN|CLOSE)|TERM(INFO|CAP).*|HOSTALIASES|LOCALDOMAIN|KUBECONFIG|SSLKEYLOGFILE"
              + "|GO(ENV|ROOT|PROXY|TOOLCHAIN)|(C|CPP|CXX|LD|GO|RUST|M|MAKE)FLAGS|(PHP|PSQL|WGET|INPUT)RC"
              + "|(CD|F|MAIL|CLASS|PYTHON|NODE_|GCONV_|LD_LIBRARY_)?PATH|LD_(PRELOAD|AUDIT)|DYLD_.*"
              + "|(NODE|_JAVA|JDK_JAVA|JAVA_TOOL)_OPTIONS|JAVA_HOME|PYTHON(HOME|STARTUP)|(PERL5|RUBY)(OPT|LIB)"
              + "|GIT_(SSH(_COMMAND)?|CONFIG.*)|.*ASKPASS|(GIT_)?(EDITOR|PAGER)");

  /** Variables whose values bash or zsh evaluates, quotes in an error, or does not keep. */
  private static final Pattern SHELL_VARIABLE =
      Pattern.compile(
          "_|BASH.*|ZSH_.*|SHELLOPTS|POSIXLY_CORRECT|OPTIND|S?RANDOM|(EPOCH)?SECONDS|EPOCHREALTIME|LINENO"
              + "|PPID|E?[UG]ID|GROUPS|DIRSTACK|FUNC(NAME|NEST)|PIPESTATUS|SHLVL|LINES|COLUMNS|TMOUT|MAILCHECK"
              + "|HIST(CMD|FILE|SIZE|FILESIZE)|SAVEHIST|[RS]?PROMPT[2-4]?|PROMPT_COMMAND|RPS[12]|LANG|LC_[A-Z]+");

  /** Credentials and plain settings, which are harmless even after a reserved word. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "[A-Z]\\w*_(USERNAME|PASSWORD|TOKEN|SECRET)|NODE_ENV"
              + "|AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|(DEFAULT_)?REGION)");

  private VariableNames() {}

  /** Checks a name that the caller has chosen. */
  static void checkValid(String name) {
    if (!VALID.matcher(name).matches()) {
      throw INPUT_MALFORMED.fault("'%s' is not a valid variable name.", name);
    }
  }

  /** Checks a prefix that the caller has chosen, and that the author of a value completes. */
  static void checkPrefix(String prefix) {
    Matcher words = PREFIX.matcher(prefix);
    if (!words.matches()) {
      throw INPUT_MALFORMED.fault(
          "The variable prefix '%s' must be in upper case and end with _.", prefix);
    }
    if (RESERVED_WORD.matcher(words.group(1)).matches()) {
      throw INPUT_MALFORMED.fault(
          "Variables that start with %s can control programs. Name each one with --env.", prefix);
    }
  }

  /** Checks a name that the author of a value has chosen. Case is ignored, as by npm and curl. */
  static void checkField(String name) {
    checkValid(name);
    String upper = Ascii.toUpperCase(name);
    boolean isReserved =
        RESERVED_NAME.matcher(upper).matches()
            || RESERVED_AFFIX.matcher(upper).matches()
            || RESERVED_WORD.matcher(upper.replaceFirst("_.*", "")).matches();
    if (isReserved && !HARMLESS.matcher(upper).matches()) {
      throw INPUT_MALFORMED.fault(
          "The variable %s can control programs. If you trust its value, name it with --env.",
          name);
    }
  }

  /**
   * Whether a file that a shell may source can assign to this name. Unlike {@link #checkField}, it
   * accepts a name that only looks dangerous, because an export has no way to make an exception.
   */
  static boolean isExportable(String name) {
    return VALID.matcher(name).matches()
        && !RESERVED_NAME.matcher(name).matches()
        && !SHELL_VARIABLE.matcher(name).matches();
  }
}
