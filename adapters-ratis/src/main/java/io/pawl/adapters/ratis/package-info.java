// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated log, implemented with Apache Ratis. Start with {@link
 * io.pawl.adapters.ratis.RatisLog}, and then read {@link io.pawl.adapters.ratis.LogStateMachine}.
 */
@NullMarked
package io.pawl.adapters.ratis;

import org.jspecify.annotations.NullMarked;
