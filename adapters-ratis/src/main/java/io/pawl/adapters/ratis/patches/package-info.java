// SPDX-License-Identifier: Apache-2.0
/// The patches to Ratis, which the adapter reaches only through [RatisPatches].
///
/// A class whose name ends in `Patch` works around the defect that it is named for. One whose name
/// starts with `Patched` takes the place of a part of Ratis, and calls the patches.
/// `docs/design/ratis-defects.md` maps the serious defects to their classes and tests.
///
/// In Ratis' terms, a *division* is the part of a server that serves one Raft group, and its
/// monitor is the *server's lock*. A *configuration* is the list of a group's members, and an
/// *appender* is the leader's thread that replicates to one follower.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
