// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.State;
import java.util.Optional;

/**
 * The built-in login method {@code auth/token/}, whose settings limit the tokens that other tokens
 * create. It cannot be added or removed, and is in the {@link MountTable} only once it is tuned.
 */
public final class TokenMount {
  public static final String PATH = "auth/token/";

  private static final Mount UNTUNED = new Mount(PATH, 0, MountType.TOKEN, Mount.Settings.UNSET);

  private TokenMount() {}

  public static Mount get(State state) {
    return MountTable.get(state, PATH).orElse(UNTUNED);
  }

  /** This mount, if a path is its own or below it. */
  public static Optional<Mount> covering(State state, String path) {
    return (path + "/").startsWith(PATH) ? Optional.of(get(state)) : Optional.empty();
  }
}
