// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.routes;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.replica.keys.KeyListing;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.rotation.KeyTable;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Reads the requests about keys and their writers, and builds the responses.
public final class KeyMessages {
  /// A writer takes less than 150 bytes of JSON, so a page stays below 40 KiB.
  private static final int WRITERS_PER_PAGE = 256;

  private KeyMessages() {}

  /// The key that a request's query names.
  public static DekId requestedKey(HttpInput request) {
    Optional<Long> id = request.number("key");
    checkArgument(id.isPresent(), "?key=ID must name a key.");
    return new DekId(id.get());
  }

  /// The slot after which a listing of writers continues, or empty for the first page.
  public static Optional<NodeSlot> lastListedSlot(HttpInput request) {
    String after = request.parameter("after").orElse("");
    checkArgument(after.matches("([0-9a-f]{4})?"), "?after must be a slot, such as 00ff.");
    return after.isEmpty()
        ? Optional.empty()
        : Optional.of(new NodeSlot(HexFormat.fromHexDigits(after)));
  }

  /// Returns one page of a key's writers. A full page may be followed by an empty one.
  public static KeyApi.WriterList writers(State state, DekId key, Optional<NodeSlot> after) {
    if (!KeyTable.isTaken(state, key)) {
      throw CoreError.KEY_UNKNOWN.fault("The cluster has never had key %s.", key);
    }
    List<KeyApi.Writer> page =
        WriterTable.list(state, key, after, WRITERS_PER_PAGE).stream()
            .map(KeyMessages::describeWriter)
            .toList();
    boolean isFull = page.size() == WRITERS_PER_PAGE;
    return new KeyApi.WriterList(
        page, isFull ? Optional.of(page.getLast().slot()) : Optional.empty());
  }

  private static KeyApi.Writer describeWriter(StoredRow stored) {
    WriterRow row = stored.row();
    return new KeyApi.Writer(
        stored.key().dek().value(),
        stored.key().slot().toString(),
        row.owner().toString(),
        row.firstEpoch().value(),
        row.lastEpoch().value(),
        row.incarnation().toString());
  }

  public static KeyApi.KeyList toResponse(KeyListing listing) {
    return new KeyApi.KeyList(
        listing.cluster().toString(),
        Lists.transform(listing.keys(), KeyMessages::describe),
        new KeyApi.Schedule(listing.rotationPeriod().toSeconds()),
        listing.kek().map(KeyApi.Keks::of));
  }

  private static KeyApi.Key describe(KeyListing.KeyUsage usage) {
    RingKey key = usage.key();
    return new KeyApi.Key(
        key.id().value(),
        Ascii.toLowerCase(key.purpose().name()),
        Ascii.toLowerCase(usage.state().name()),
        Optional.of(Instant.ofEpochMilli(key.createdAt().unixMillis())),
        key.revision(),
        Math.toIntExact(usage.writers().writers()),
        usage.writers().epochsLeft());
  }
}
