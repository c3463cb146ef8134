// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of one cluster. Every response lists the current members, so a client keeps working
 * even after all of its original endpoints have been replaced, one at a time. Thread-safe.
 */
final class Addresses {
  /** The header with the cluster id and the members' URLs. See {@code docs/api.md}. */
  static final String HEADER = "Pawl-Cluster";

  private static final Splitter PARTS = Splitter.onPattern("[ ,]");

  private final ClientSettings settings;
  private List<URI> all;

  /** The member that the next request goes to. */
  private URI current;

  /** The last header value seen. It rarely changes, so it is parsed only when it does. */
  private @Nullable String known;

  Addresses(ClientSettings settings) {
    this.settings = settings;
    this.all = settings.members();
    this.current = all.get(0);
  }

  synchronized URI current() {
    return current;
  }

  synchronized int count() {
    return all.size();
  }

  /** Fails over to the next member, unless another thread already has. */
  synchronized void skip(URI failed) {
    if (current.equals(failed)) {
      current = all.get((all.indexOf(failed) + 1) % all.size());
    }
  }

  /** Updates the endpoints from a response. Returns false if it came from a different cluster. */
  synchronized boolean learn(HttpHeaders answer) {
    String header = answer.firstValue(HEADER).orElse(known);
    if (header == null || header.equals(known)) {
      return true;
    }
    List<String> parts = PARTS.splitToList(header);
    if (known != null && !known.startsWith(parts.get(0))) {
      return false;
    }
    known = header;
    ImmutableSet.Builder<URI> next = ImmutableSet.builder();
    next.addAll(settings.members()).add(current);
    parts.stream().skip(1).map(URI::create).filter(settings::accepts).forEach(next::add);
    all = next.build().asList();
    return true;
  }
}
