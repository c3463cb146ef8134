// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Utf8;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.Optional;

/** The values of a KV mount whose names start with some text, at any depth. */
public record ValuePrefix(Mount mount, String text) {
  public ValuePrefix {
    checkState(KvMounts.isKv(mount));
    checkArgument(
        Utf8.encodedLength(text) <= ValueName.MAX_LENGTH,
        "A prefix must not exceed %s bytes.",
        ValueName.MAX_LENGTH);
  }

  /** A listing or a watch needs {@code list} on a directory, or {@code read} on another prefix. */
  Permission permission() {
    return text.isEmpty() || text.endsWith("/") ? listPermission(text) : readPermission(text);
  }

  /**
   * Whether a listing or a change stream may show a value with this prefix. The caller must be able
   * to read it, and to discover its name with Vault's API, by listing one directory after another.
   */
  boolean reveals(ValueName value, Context.Read context) {
    String name = value.value();
    return context.permits(readPermission(name))
        && (name.equals(text) || firstUnlistable(name, context).isEmpty());
  }

  /**
   * Moves a cursor within a directory that the caller may not list to the start of that directory.
   * The page is the same, but its timing no longer reveals which hidden names follow the cursor.
   */
  String coarsen(String cursor, Context.Read context) {
    if (!cursor.startsWith(text)) {
      return cursor;
    }
    // Truncate to the longest valid name, because each directory costs a permission check.
    String name = cursor.substring(0, Math.min(cursor.length(), ValueName.MAX_LENGTH));
    return firstUnlistable(name, context).filter(it -> it.startsWith(text)).orElse(cursor);
  }

  /** The first directory on the way from the prefix to a name that the caller may not list. */
  private Optional<String> firstUnlistable(String name, Context.Read context) {
    // The caller already knows a directory that the prefix names in full.
    int end = name.startsWith("/", text.length()) ? text.length() + 1 : directory().length();
    while (context.permits(listPermission(name.substring(0, end)))) {
      int slash = name.indexOf('/', end);
      if (slash < 0) {
        return Optional.empty();
      }
      end = slash + 1;
    }
    return Optional.of(name.substring(0, end));
  }

  /**
   * Whether the caller may learn how the prefix's last segment continues. If not, the prefix covers
   * only the value and the directory that it names in full.
   */
  boolean mayBeCompleted(Context.Read context) {
    return context.permits(listPermission(directory()));
  }

  /** The directory in which the prefix ends. */
  private String directory() {
    return text.substring(0, text.lastIndexOf('/') + 1);
  }

  private Permission listPermission(String directory) {
    return Section.METADATA.permission(mount, directory, Capability.LIST);
  }

  private Permission readPermission(String name) {
    return Section.DATA.permission(mount, name, Capability.READ);
  }

  @Override
  public String toString() {
    return mount.path() + text;
  }
}
