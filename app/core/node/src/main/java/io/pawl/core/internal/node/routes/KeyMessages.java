// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.RingKey;
import java.time.Instant;
import java.util.Optional;

/** What the routes about keys have in common. */
public final class KeyMessages {
  private KeyMessages() {}

  /** The key that a request's query names. */
  public static DekId requestedKey(HttpInput request) {
    Optional<Long> id = request.number("key");
    checkArgument(id.isPresent(), "?key=ID must name a key.");
    return new DekId(id.get());
  }

  public static KeyApi.KeyList toResponse(KeyLifecycle.Listing listing) {
    return new KeyApi.KeyList(
        listing.cluster().toString(),
        Lists.transform(listing.keys(), KeyMessages::describe),
        new KeyApi.Schedule(listing.rotationPeriod().toSeconds()),
        listing.kek().map(KeyApi.Keks::of));
  }

  private static KeyApi.Key describe(KeyLifecycle.KeyUsage usage) {
    RingKey key = usage.key();
    return new KeyApi.Key(
        key.id().value(),
        Ascii.toLowerCase(key.purpose().name()),
        Ascii.toLowerCase(usage.state().name()),
        Optional.of(Instant.ofEpochMilli(key.createdAt().unixMillis())),
        key.revision(),
        usage.ciphertexts(),
        Math.toIntExact(usage.writers().writers()),
        usage.writers().epochsLeft(),
        key.origin().map(ClusterId::toString));
  }
}
