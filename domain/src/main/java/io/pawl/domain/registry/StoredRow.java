// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

/// A registry row together with its key, whose slot must be that of the row's owner.
public record StoredRow(WriterKey key, WriterRow row) {

  public StoredRow {
    checkArgument(
        row.owner().slot().equals(key.slot()), "Node %s cannot own %s.", row.owner(), key);
  }
}
