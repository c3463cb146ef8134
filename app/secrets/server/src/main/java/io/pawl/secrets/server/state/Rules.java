// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * The rows by which requests are routed and authorized, such as policies, mounts and roles. Tokens
 * are not among them.
 *
 * <pre>
 * "!rules-version"   u64, the revision that last changed a rule
 * </pre>
 */
public final class Rules {
  public static final Bytes VERSION = Bytes.utf8("!rules-version");

  /** A slice that stores rules. Its commands call {@link #changed} whenever they change one. */
  public interface Owner {
    List<Bytes> rulePrefixes();
  }

  private Rules() {}

  public static boolean isRule(Slices slices, Bytes key) {
    for (Owner owner : slices.implementing(Owner.class)) {
      for (Bytes prefix : owner.rulePrefixes()) {
        if (key.startsWith(prefix)) {
          return true;
        }
      }
    }
    return false;
  }

  public static long version(State state) {
    return state.counter(VERSION);
  }

  /** Makes the requests in flight check the rules that they rely on before they take effect. */
  public static void changed(CommandTransaction tx) {
    tx.put(VERSION, Rows.u64(tx.newRevision()));
  }
}
