// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;

import java.util.regex.Pattern;

/**
 * Decides which names a secret may give to environment variables. Any program can load code through
 * a variable of its own, so this catches only well-known ones: a secret's writer must be trusted.
 */
final class VariableNames {
  private static final Pattern VALID = Pattern.compile("[A-Za-z_]\\w*");

  /** Ends with a complete word, so that a value's name cannot turn {@code L} into {@code LD_}. */
  private static final Pattern PREFIX = Pattern.compile("[A-Z][A-Z0-9_]*_");

  /** Variables that load code or redirect Pawl. */
  private static final Pattern DANGEROUS =
      Pattern.compile(
          """
          PAWL_.* | VAULT_(ADDR|TOKEN|CACERT) | SSL_CERT_(FILE|DIR) | SSLKEYLOGFILE
          # Loaders and shells
          | LD_(PRELOAD|AUDIT|LIBRARY_PATH) | DYLD_.* | GCONV_PATH | OPENSSL_(CONF|MODULES)
          | (CD|F|MAIL)?PATH | (XDG_CONFIG_)?HOME | SHELL | BASH_ENV | ZDOTDIR | IFS | PS[0-4] | PROMPT_COMMAND
          # Runtimes
          | (NODE|_JAVA|JDK_JAVA|JAVA_TOOL)_OPTIONS | JAVA_(HOME|OPTS) | CLASSPATH | NODE_PATH
          | PYTHON(PATH|HOME|STARTUP) | (PERL5|RUBY)(OPT|LIB) | PHPRC | DOTNET_STARTUP_HOOKS
          # Tools that run commands
          | (GNUMAKE|MAKE|GO)FLAGS | MAKEFILES | GIT_(SSH(_COMMAND)?|EXEC_PATH|CONFIG.*) | .*ASKPASS
          | (GIT_)?(EDITOR|PAGER) | VISUAL | LESS(OPEN|CLOSE) | KUBECONFIG | AWS_CONFIG_FILE | PSQLRC
          | (?i:npm_config_(node_options|script_shell|git|(user|global)config))
          """,
          Pattern.COMMENTS);

  /** Variables whose values bash evaluates, quotes in an error, or does not keep. */
  private static final Pattern BASH_VARIABLE =
      Pattern.compile(
          "_|BASH(?!_ENV).*|SHELLOPTS|POSIXLY_CORRECT|OPTIND|S?RANDOM|(EPOCH)?SECONDS|EPOCHREALTIME|LINENO"
              + "|PPID|E?UID|GROUPS|DIRSTACK|FUNCNAME|PIPESTATUS|SHLVL|HISTCMD|LC_[A-Z]+");

  /** Variables that also affect zsh, an interactive shell, or how the rest of a file is parsed. */
  private static final Pattern UNSAFE_TO_SOURCE =
      Pattern.compile(
          "ENV|ZSH_.*|E?GID|FUNCNEST|LINES|COLUMNS|TMOUT|MAILCHECK|HIST(FILE|SIZE|FILESIZE)|SAVEHIST"
              + "|[RS]?PROMPT[2-4]?|RPS[12]|LANG");

  private VariableNames() {}

  /** Checks a prefix that the caller has chosen, and that the writer of a value completes. */
  static void checkPrefix(String prefix) {
    if (!PREFIX.matcher(prefix).matches()) {
      throw INPUT_MALFORMED.fault(
          "The variable prefix '%s' must be in upper case and end with _.", prefix);
    }
  }

  /** Whether bash, which runs the launcher, passes this variable on unchanged. */
  static boolean isAssignable(String name) {
    return VALID.matcher(name).matches() && !BASH_VARIABLE.matcher(name).matches();
  }

  static boolean isDangerous(String name) {
    return DANGEROUS.matcher(name).matches();
  }

  /** Whether a file that a shell may source can assign to this name. */
  static boolean isExportable(String name) {
    return isAssignable(name) && !isDangerous(name) && !UNSAFE_TO_SOURCE.matcher(name).matches();
  }
}
