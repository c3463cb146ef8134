// SPDX-License-Identifier: Apache-2.0
/// The replicated log on Apache Ratis, which [RatisEngine] starts.
@Internal
@NullMarked
package io.pawl.adapters.ratis;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
