// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pawl.domain.State;
import io.pawl.domain.access.Acl;
import io.pawl.domain.access.Identity;

/** Spares each request decoding and merging its policies. Thread-safe. */
final class AclCache {
  private static final long MAX_BYTES = 16 << 20;
  private static final int BYTES_PER_POLICY_NAME = 256;

  private final Cache<Key, Acl> acls =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MAX_BYTES)
          .weigher(AclCache::weight)
          .build();

  private record Key(Identity identity, long rulesVersion) {}

  /** The ACL of an identity, as of one version of the rules. */
  Acl get(Identity identity, State state) {
    while (true) {
      Key key = new Key(identity, state.rulesVersion());
      Acl cached = acls.getIfPresent(key);
      if (cached != null) {
        return cached;
      }
      Acl acl = identity.acl(state.policies()::get);
      // A mix of old and new policies could permit something that neither version does.
      if (state.rulesVersion() == key.rulesVersion()) {
        acls.put(key, acl);
        return acl;
      }
    }
  }

  private static int weight(Key key, Acl acl) {
    return BYTES_PER_POLICY_NAME * (1 + key.identity().policies().size()) + acl.footprint();
  }
}
