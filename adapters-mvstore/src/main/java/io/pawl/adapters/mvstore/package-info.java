// SPDX-License-Identifier: Apache-2.0
/// A storage engine backed by H2's MVStore, with no native code. Start with
/// [io.pawl.adapters.mvstore.MvStore].
@Internal
@NullMarked
package io.pawl.adapters.mvstore;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
