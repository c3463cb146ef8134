// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import com.google.common.base.CharMatcher;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One entry of the {@link AuditLog}. It never contains a secret value or a bearer token.
 *
 * @param principal empty if the request had no valid credential
 * @param address the client's IP address
 * @param operation a stable name, such as {@code value.put}
 * @param request the method and the path, without the query
 * @param resources the targets of the operation: value names or prefixes, principals, or ids
 * @param outcome {@link #STARTED}, {@link #OK}, or the name of a sentinel
 * @param version the version of the value that was read or written
 */
public record AuditRecord(
    Instant time,
    String principal,
    String address,
    String operation,
    String request,
    List<String> resources,
    String outcome,
    Optional<Long> version) {

  /** Marks the record that precedes a write, in case the real outcome is never known. */
  public static final String STARTED = "started";

  public static final String OK = "ok";

  /** Returns a human-readable line. Control characters are replaced to prevent log injection. */
  @Override
  public String toString() {
    List<String> fields = new ArrayList<>();
    fields.add(time.truncatedTo(ChronoUnit.SECONDS).toString());
    fields.addAll(List.of(outcome, principal.isEmpty() ? "-" : principal, address, operation));
    fields.addAll(resources.isEmpty() ? List.of(request) : resources);
    version.ifPresent(number -> fields.add("version " + number));
    return CharMatcher.javaIsoControl().replaceFrom(String.join("  ", fields), '?');
  }
}
