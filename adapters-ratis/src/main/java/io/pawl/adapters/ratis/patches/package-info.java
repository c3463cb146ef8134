// SPDX-License-Identifier: Apache-2.0
/// The patches to Ratis, which the adapter reaches only through [RatisPatches].
///
/// A class whose name ends in `Patch` works around the defect that it is named for. One whose name
/// starts with `Patched` takes the place of a part of Ratis, and calls the patches.
/// `docs/design/ratis-defects.md` maps each defect to its class and its test.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
