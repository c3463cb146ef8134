// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.PrimitiveSink;
import io.pawl.app.server.state.Rules;
import io.pawl.app.server.state.access.Premise;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.PolicyTable;
import io.pawl.domain.machine.State;
import io.pawl.ports.Entropy;
import io.pawl.ports.support.KeyedHash;
import io.pawl.ports.support.KeyedHash.Hashed;
import java.util.ArrayList;
import java.util.List;

/** Spares each request decoding and merging its policies. Thread-safe. */
final class AclCache {
  private static final long MAX_BYTES = 16 << 20;
  private static final int BYTES_PER_POLICY = 512;

  private final KeyedHash<Identity> hash;
  private final Cache<Hashed<Identity>, Entry> entries =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MAX_BYTES)
          .weigher(AclCache::weight)
          .build();

  /**
   * An ACL, and the policies that it was built from.
   *
   * @param rulesVersion at which the premises were last found to hold
   */
  record Entry(Acl acl, List<Premise> premises, long rulesVersion) {
    private boolean holdsIn(State state) {
      return premises.stream().allMatch(premise -> premise.holdsIn(state));
    }
  }

  AclCache(Entropy entropy) {
    this.hash = new KeyedHash<>(entropy, AclCache::encode);
  }

  /** Unambiguous, because a policy's name is not empty and contains no space. */
  private static void encode(Identity identity, PrimitiveSink sink) {
    identity.policies().forEach(policy -> sink.putUnencodedChars(policy.value()).putChar(' '));
    sink.putChar(' ').putUnencodedChars(identity.name());
  }

  /** The ACL of an identity. Changes to other policies neither evict it nor delay its loading. */
  Entry get(Identity identity, State state) {
    long rulesVersion = Rules.version(state);
    Hashed<Identity> key = hash.of(identity);
    Entry entry = entries.getIfPresent(key);
    if (entry != null && entry.rulesVersion() == rulesVersion) {
      return entry;
    }
    // A new entry is checked too: a mix of old and new policies could permit what neither does.
    while (entry == null || !entry.holdsIn(state)) {
      List<Premise> premises = new ArrayList<>();
      State recorded = Premise.recording(state, premises::add);
      Acl acl = identity.acl(name -> PolicyTable.get(recorded, name));
      entry = new Entry(acl, List.copyOf(premises), rulesVersion);
    }
    Entry checked = new Entry(entry.acl(), entry.premises(), rulesVersion);
    entries.put(key, checked);
    return checked;
  }

  private static int weight(Hashed<Identity> identity, Entry entry) {
    return BYTES_PER_POLICY * (1 + identity.key().policies().size()) + entry.acl().footprint();
  }
}
