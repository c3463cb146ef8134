// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.pawl.adapters.ratis.relay;

import org.jspecify.annotations.NullMarked;
