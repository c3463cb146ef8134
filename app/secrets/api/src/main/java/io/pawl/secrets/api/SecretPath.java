// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.Optional;

/**
 * A secret's path or a prefix, which starts with its mount. The native API takes it split at its
 * first slash. The member finds the mount, even one with several segments, so that every operation
 * is a single request.
 */
public record SecretPath(String text) {
  private static final int MAX_MOUNTS_IN_HINT = 10;

  /** The first segment with a trailing slash, which a request sends as {@code ?mount}. */
  public String root() {
    return text.contains("/") ? text.substring(0, text.indexOf('/') + 1) : text + "/";
  }

  /** What follows the {@link #root}, which requests and responses call the name. */
  public String rest() {
    return text.contains("/") ? text.substring(root().length()) : "";
  }

  /** Returns the mount that the path starts with, if it is one of these. */
  public Optional<String> mountAmong(Collection<String> mounts) {
    return mounts.stream().filter((root() + rest())::startsWith).findFirst();
  }

  /** Tells the user that the path must start with one of these mounts, and suggests how. */
  public String missingMountHint(Collection<String> mounts) {
    if (mounts.isEmpty()) {
      return "A path starts with its mount, and no KV mount is available.";
    }
    return "A path starts with its mount, such as %s.%s"
        .formatted(
            String.join(" or ", Iterables.limit(mounts, MAX_MOUNTS_IN_HINT)),
            correction(mounts).map(" Did you mean %s?"::formatted).orElse(""));
  }

  private Optional<String> correction(Collection<String> mounts) {
    if (text.startsWith("/")) {
      SecretPath relative = new SecretPath(CharMatcher.is('/').trimLeadingFrom(text));
      return relative
          .mountAmong(mounts)
          .map(mount -> relative.text)
          .or(() -> relative.correction(mounts));
    }
    if (mounts.contains(text + "/")) {
      return Optional.of(text + "/");
    }
    String likeliest =
        mounts.size() == 1 ? Iterables.getOnlyElement(mounts) : ValueApi.DEFAULT_MOUNT;
    return mounts.contains(likeliest) && !root().equals(ValueApi.DEFAULT_MOUNT)
        ? Optional.of(likeliest + text)
        : Optional.empty();
  }
}
