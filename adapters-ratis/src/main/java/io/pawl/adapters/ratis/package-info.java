// SPDX-License-Identifier: Apache-2.0
/** The replicated log on Apache Ratis, which {@link RatisEngine} starts. */
@NullMarked
package io.pawl.adapters.ratis;

import org.jspecify.annotations.NullMarked;
