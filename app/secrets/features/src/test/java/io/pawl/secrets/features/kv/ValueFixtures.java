// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValuePrefix;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.service.access.Grant;
import java.util.List;

/** Names, commands and policies for the values in the default mount. */
public final class ValueFixtures {
  private ValueFixtures() {}

  public static ValuePath path(String name) {
    return ValuePath.of(KvMounts.DEFAULT, name);
  }

  public static ValuePrefix prefix(String text) {
    return new ValuePrefix(KvMounts.DEFAULT, text);
  }

  /** An unconditional put of an empty value under the {@link KeyFixtures#STORAGE} key. */
  public static ValueChange.Put put(String name) {
    return new ValueChange.Put(
        new ValueName(name),
        ValueChange.Condition.NONE,
        "",
        UnencryptedEnvelope.of(KeyFixtures.STORAGE, Bytes.EMPTY));
  }

  public static Write write(ValueChange... changes) {
    return new Write(5, List.of(changes));
  }

  /** Replaces a principal's own policy with one that grants access to a prefix. */
  public static Command allow(String principal, Level level, String prefix) {
    return AccessFixtures.ownPolicy(principal, Grant.of(level, KvMounts.DEFAULT, prefix).rules());
  }
}
