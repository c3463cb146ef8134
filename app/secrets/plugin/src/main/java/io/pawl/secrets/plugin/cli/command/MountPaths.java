// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import com.google.common.base.CharMatcher;

/** Parses the paths of mounts, which users may copy from a listing or from a principal's name. */
public final class MountPaths {
  private MountPaths() {}

  /** Returns {@code team} for {@code team/}. */
  public static String mount(String argument) {
    return CharMatcher.is('/').trimFrom(argument);
  }

  /** Returns {@code oidc} for both {@code oidc} and {@code auth/oidc/}. */
  public static String loginMethod(String argument) {
    return mount(argument).replaceFirst("^auth/", "");
  }
}
