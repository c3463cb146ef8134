// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a token knows about the person whom it acts for (ADR 0094). Their principal derives from the
 * login method and the provider's subject, and from nothing that they can choose.
 *
 * <pre>
 * person   display_name | role | has_own_rules u8 | may_operate u8
 * </pre>
 *
 * @param displayName at the login, such as {@code oidc-dana}. It may change, and need not be unique
 * @param role the principal of the role that they signed in with. Its denial applies to them too
 * @param hasOwnRules whether the person's own policy applies
 * @param mayOperate whether a group gave them {@code root} at the login. An earlier login must not
 *     gain it, because it was verified by settings that others than operators could change
 */
public record Person(String displayName, String role, boolean hasOwnRules, boolean mayOperate) {
  /** Follows the method's path. Neither a path nor the name of a role can contain a colon. */
  private static final String SUBJECT = "sub:";

  private static final String DIGEST = "sha256:";

  /** A subject that is safe to print, and fits in a principal's name and in a segment of a URL. */
  private static final Pattern PLAIN = Pattern.compile("[!-~&&[^/]]{1,160}");

  private static final Pattern PRINCIPAL =
      Pattern.compile("(auth/[^:]+/)(%s|%s)(.+)".formatted(SUBJECT, DIGEST), Pattern.DOTALL);

  /** The principal of a provider's subject. No two subjects have the same one. */
  public static String principal(String mountPath, String subject) {
    checkArgument(UTF_8.newEncoder().canEncode(subject), "A subject must be well-formed Unicode.");
    return PLAIN.matcher(subject).matches()
        ? mountPath + SUBJECT + subject
        : mountPath + DIGEST + Hashing.sha256().hashString(subject, UTF_8);
  }

  /** The path of the login method, if a principal is a person. */
  public static Optional<String> methodOf(String principal) {
    return Optional.of(PRINCIPAL.matcher(principal))
        .filter(Matcher::matches)
        .map(parts -> parts.group(1));
  }

  /**
   * What starts the display names of a login method, as in Vault: {@code oidc-}.
   *
   * @param path of the method, or one of its principals
   */
  public static String displayPrefix(String path) {
    String method = path.substring(0, path.lastIndexOf('/') + 1);
    return method.replaceFirst("^" + Principal.ASSIGNED, "").replace('/', '-');
  }

  /**
   * Replaces an unusual subject in a person's principal with its digest. Other names stay as they
   * are.
   */
  public static String canonical(String name) {
    Matcher parts = PRINCIPAL.matcher(name);
    return parts.matches() && parts.group(2).equals(SUBJECT)
        ? principal(parts.group(1), parts.group(3))
        : name;
  }

  /** For a token with selected policies, which has no others. */
  public Person restricted() {
    return new Person(displayName, role, /* hasOwnRules= */ false, /* mayOperate= */ false);
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.string(displayName).string(role).flag(hasOwnRules).flag(mayOperate);
  }

  public static Person read(ByteReader in) {
    String displayName = in.string("display_name");
    String role = in.string("role");
    in.require(Principal.isValidName(role), "Not the principal of a role.");
    return new Person(displayName, role, in.flag("has_own_rules"), in.flag("may_operate"));
  }
}
