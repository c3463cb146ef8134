// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit;

import com.google.common.base.CharMatcher;
import io.pawl.secrets.api.AccessApi;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One entry of the {@link AuditLog}. It never contains a secret value or a bearer token.
 *
 * @param principal empty if the request had no valid credential
 * @param displayName of a person, or of whoever is logging in with a JWT
 * @param token the accessor of the valid token that the request presented
 * @param address the client's IP address
 * @param operation a stable name, such as {@code value.put}
 * @param request the method and the path, without the query
 * @param resources the targets of the operation: value names or prefixes, principals, or ids
 * @param outcome {@link #STARTED}, {@link #OK}, or the name of a sentinel
 * @param version the version of the value that was read or written
 * @param count in a summary, the number of rejected requests that it stands for
 */
public record AuditRecord(
    Instant time,
    String principal,
    Optional<String> displayName,
    Optional<String> token,
    String address,
    String operation,
    String request,
    List<String> resources,
    String outcome,
    Optional<Long> version,
    Optional<Long> count) {

  /** Marks the record that precedes a write, in case the real outcome is never known. */
  public static final String STARTED = "started";

  public static final String OK = "ok";

  /** Longer than any valid name with the path of its mount. */
  private static final int MAX_FIELD_LENGTH = 700;

  /** Any character of a token may be percent-encoded, even more than once. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?:p|%70)(?:a|%61)(?:w|%77)(?:l|%6[cC])(?:_|%5[fF])(?:[\\w-]|%\\p{XDigit}{2}){32}"
              .replace("%", "%(?:25)*+"));

  /** Masks tokens in the fields that clients choose, and limits their length. */
  public AuditRecord {
    request = sanitize(request);
    resources = resources.stream().map(AuditRecord::sanitize).toList();
  }

  /** Truncates a field and masks tokens, which someone may have pasted in place of an id. */
  private static String sanitize(String field) {
    boolean mayHaveToken = field.contains("pawl_") || field.contains("%");
    String masked = mayHaveToken ? TOKEN.matcher(field).replaceAll("pawl_...") : field;
    return masked.codePointCount(0, masked.length()) <= MAX_FIELD_LENGTH
        ? masked
        : masked.substring(0, masked.offsetByCodePoints(0, MAX_FIELD_LENGTH));
  }

  /** A record that describes no single request, and so has no path, resources or version. */
  public static AuditRecord of(
      Instant time, String principal, String address, String operation, String outcome) {
    return new AuditRecord(
        time,
        principal,
        Optional.empty(),
        Optional.empty(),
        address,
        operation,
        "",
        List.of(),
        outcome,
        Optional.empty(),
        Optional.empty());
  }

  /** This record as a summary of several requests. */
  public AuditRecord times(long requests) {
    return new AuditRecord(
        time,
        principal,
        displayName,
        token,
        address,
        operation,
        request,
        resources,
        outcome,
        version,
        Optional.of(requests));
  }

  /** Returns a human-readable line. Control characters are replaced to prevent log injection. */
  @Override
  public String toString() {
    List<String> fields = new ArrayList<>();
    fields.add(time.truncatedTo(ChronoUnit.SECONDS).toString());
    String caller = principal.isEmpty() ? "-" : AccessApi.describe(principal, displayName);
    fields.addAll(List.of(outcome, caller, address, operation));
    fields.addAll(resources.isEmpty() ? List.of(request) : resources);
    token.ifPresent(accessor -> fields.add("token " + accessor));
    version.ifPresent(number -> fields.add("version " + number));
    count.ifPresent(number -> fields.add("count " + number));
    fields.removeIf(String::isEmpty);
    return CharMatcher.javaIsoControl().replaceFrom(String.join("  ", fields), '?');
  }
}
