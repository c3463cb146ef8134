// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.server.audit.AuditRecord;
import java.util.Optional;

/**
 * Selects the audit records for the paths under a prefix. It also notices a prefix that lacks its
 * mount, for which an empty result would wrongly imply that there was no access.
 */
final class AuditPathFilter {
  private final String prefix;

  /** Whether a record shows that the prefix starts with a mount. */
  private boolean hasSeenMount;

  /** The prefix behind a mount, once a record has it in the middle of a path. */
  private Optional<String> withMount = Optional.empty();

  AuditPathFilter(String prefix) {
    this.prefix = prefix;
  }

  boolean matches(AuditRecord record) {
    if (record.operation().startsWith("value.")) {
      record.resources().forEach(this::observe);
    }
    return record.resources().isEmpty()
        ? mayConcernPrefix(record.request())
        : record.resources().stream().anyMatch(resource -> resource.startsWith(prefix));
  }

  private void observe(String path) {
    hasSeenMount |=
        (prefix + "/").startsWith(path.substring(0, path.indexOf('/') + 1))
            || path.startsWith(prefix);
    int end = path.indexOf("/" + prefix);
    if (end >= 0 && withMount.isEmpty()) {
      withMount = Optional.of(path.substring(0, end + 1) + prefix);
    }
  }

  /**
   * Matches a request that was rejected before parsing, and so has only its URL's path. That may
   * lack the mount, or have a segment such as {@code data/} after it.
   */
  private boolean mayConcernPrefix(String request) {
    for (int end = prefix.indexOf('/') + 1; end > 0; end = prefix.indexOf('/', end) + 1) {
      String mount = prefix.substring(0, end);
      String name = prefix.substring(end);
      if ((request.contains(" /v1/" + mount) && request.contains("/" + name))
          || (request.contains(" /v1/values/" + name)
              && (!name.isEmpty() || mount.equals(ValueApi.DEFAULT_MOUNT)))) {
        return true;
      }
    }
    return false;
  }

  /** What the user probably meant, if the prefix seems to lack its mount. */
  Optional<String> suggestion() {
    return hasSeenMount ? Optional.empty() : withMount;
  }
}
