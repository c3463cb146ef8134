// SPDX-License-Identifier: Apache-2.0
/// The view that the rest of the adapter has of replication.
@Internal
@NullMarked
package io.pawl.adapters.ratis.replication;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
