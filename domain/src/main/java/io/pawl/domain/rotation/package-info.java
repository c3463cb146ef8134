// SPDX-License-Identifier: Apache-2.0
/// The commands that change the key ring, and the table that they write. Start at
/// [io.pawl.domain.rotation.KeyChange].
///
/// A rotation also registers the member that proposed it, so this package depends on the writer
/// registry. The registry in turn reads the ring, which is why the ring has a package of its own.
@Internal
@NullMarked
package io.pawl.domain.rotation;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
