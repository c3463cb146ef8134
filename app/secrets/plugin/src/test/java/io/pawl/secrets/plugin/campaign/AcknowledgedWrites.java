// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.Api;
import io.pawl.secrets.api.ValueApi;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients create values, and retry on another member with the same idempotency key. Every write
 * that was acknowledged is stored on every member, exactly once.
 */
public final class AcknowledgedWrites implements Workload {

  private static final String PREFIX = "writes/";

  /** The number of values whose content each member is asked for in a check. */
  private static final int SAMPLE_SIZE = 25;

  private final AtomicLong nextId = new AtomicLong();
  private final Queue<Write> unresolved = new ConcurrentLinkedQueue<>();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  private volatile Optional<Write> lastAcknowledged = Optional.empty();

  private record Write(String name, String idempotencyKey) {}

  @Override
  public void step(MemberClient member) {
    // Faults rarely lose just the response to a write, so clients also act as if one had.
    lastAcknowledged.ifPresent(write -> put(member, write));
    Optional.ofNullable(unresolved.poll())
        .or(() -> newWrite(member))
        .ifPresent(write -> send(member, write));
  }

  private Optional<Write> newWrite(MemberClient member) {
    Attempt latest = member.attempt("GET", "/v1/revision", "");
    if (!latest.isSuccess()) {
      return Optional.empty();
    }
    long id = nextId.getAndIncrement();
    long revision = latest.as(Api.WriteResponse.class).revision();
    return Optional.of(new Write(PREFIX + id, "%d-%016d".formatted(revision, id)));
  }

  @CanIgnoreReturnValue
  private static Attempt put(MemberClient member, Write write) {
    String target = "/v1/values/" + write.name();
    return member.attempt(
        "PUT", target, SECRET + write.name(), "Idempotency-Key", write.idempotencyKey());
  }

  private void send(MemberClient member, Write write) {
    Attempt response = put(member, write);
    if (response.isSuccess()) {
      acknowledged.add(write.name());
      lastAcknowledged = Optional.of(write);
    } else {
      assertThat(response.isUnavailable()).as("%s was refused: %s", write, response).isTrue();
      unresolved.add(write);
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    for (MemberClient member : members) {
      Map<String, Long> versions = versions(member, PREFIX);
      assertThat(Sets.difference(acknowledged, versions.keySet()))
          .as("Acknowledged writes that %s has lost", member)
          .isEmpty();
      assertThat(Maps.filterValues(versions, version -> version != 1))
          .as("Writes that %s has applied more than once", member)
          .isEmpty();
      for (String name : sample()) {
        assertThat(member.sendUntilServed("GET", "/v1/values/" + name, "").body())
            .as("The content of %s on %s", name, member)
            .isEqualTo(SECRET + name);
      }
    }
  }

  static Map<String, Long> versions(MemberClient member, String prefix) {
    Map<String, Long> versions = new HashMap<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      String target =
          "/v1/values?prefix=%s&after=%s".formatted(prefix, URLEncoder.encode(after.get(), UTF_8));
      ValueApi.Page page = member.sendUntilServed("GET", target, "").as(ValueApi.Page.class);
      page.values().forEach(value -> versions.put(value.name(), value.version()));
      after = page.next();
    }
    return versions;
  }

  private List<String> sample() {
    List<String> names = new ArrayList<>(acknowledged);
    Collections.shuffle(names);
    return names.subList(0, Math.min(SAMPLE_SIZE, names.size()));
  }

  @Override
  public long operations() {
    return acknowledged.size();
  }
}
