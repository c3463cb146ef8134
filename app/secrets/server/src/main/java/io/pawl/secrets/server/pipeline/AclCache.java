// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import com.github.benmanes.caffeine.cache.Cache;
import io.pawl.core.internal.replica.store.Caches;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.token.TokenCodec;
import java.util.ArrayList;
import java.util.List;

/** Caches ACLs, so that requests need not decode and merge their policies. Thread-safe. */
final class AclCache {
  private static final long MAX_BYTES = 16 << 20;
  private static final int BYTES_PER_POLICY = 512;
  private final Cache<Bytes, Entry> entries = Caches.limitedTo(MAX_BYTES, AclCache::weight).build();

  /**
   * An ACL, and the policies and groups that it was built from.
   *
   * @param rulesVersion at which the premises were last found to hold
   */
  record Entry(Acl acl, List<Premise> premises, long rulesVersion) {
    private boolean holdsIn(State state) {
      return premises.stream().allMatch(premise -> premise.holdsIn(state));
    }
  }

  /** The ACL of an identity. Changes to other policies neither evict it nor delay its loading. */
  Entry get(Identity identity, State state) {
    long rulesVersion = Rules.version(state);
    Bytes key = keyOf(identity);
    Entry entry = entries.getIfPresent(key);
    if (entry != null && entry.rulesVersion() == rulesVersion) {
      return entry;
    }
    // Validate a new entry too: policies may change while it is built, and a mix of old and new
    // ones could permit what neither does.
    while (entry == null || !entry.holdsIn(state)) {
      List<Premise> premises = new ArrayList<>();
      State recorded = Premise.recording(state, premises::add);
      Acl acl = identity.acl(recorded);
      entry = new Entry(acl, List.copyOf(premises), rulesVersion);
    }
    Entry checked = new Entry(entry.acl(), entry.premises(), rulesVersion);
    entries.put(key, checked);
    return checked;
  }

  private static Bytes keyOf(Identity identity) {
    ByteWriter key = new ByteWriter().string(identity.name());
    TokenCodec.write(key, identity.policies());
    key.optional(identity.memberships(), groups -> groups.writeTo(key));
    key.optional(identity.person(), person -> person.writeTo(key));
    return key.toBytes();
  }

  private static int weight(Entry entry) {
    return BYTES_PER_POLICY * entry.premises().size() + entry.acl().footprint();
  }
}
