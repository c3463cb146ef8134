// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transit;

import io.pawl.domain.key.DekId;
import java.util.Optional;

/** A change to one transit key. If it adds a version, its result has that version's number. */
public sealed interface TransitChange {
  TransitName name();

  /** Creates a key with its first version. If the key exists, nothing changes. */
  record Create(TransitName name, long autoRotatePeriod, KeyMaterial material)
      implements TransitChange, KeyMaterial.Holder {
    public Create {
      TransitKey.checkRotatePeriod(autoRotatePeriod);
    }
  }

  /**
   * Adds a version.
   *
   * @param replacing if present, nothing changes unless the latest version has this id, so that
   *     members which notice the same need for a rotation cause only one
   */
  record Rotate(TransitName name, Optional<DekId> replacing, KeyMaterial material)
      implements TransitChange, KeyMaterial.Holder {}

  /** Changes the settings, and destroys the versions below a raised minimum available version. */
  record Configure(TransitName name, TransitKey.Update update) implements TransitChange {}

  /** Destroys a key with all its versions, if its settings allow that. */
  record Delete(TransitName name) implements TransitChange {}

  /** Replaces the envelope of a version, provided that it still exists with the material's id. */
  record Reencrypt(TransitName name, long number, KeyMaterial material)
      implements TransitChange, KeyMaterial.Holder {}
}
