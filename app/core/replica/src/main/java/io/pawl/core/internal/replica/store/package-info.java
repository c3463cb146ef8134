// SPDX-License-Identifier: Apache-2.0
/** Decorators that encrypt, cache and monitor the rows of any storage engine. */
@NullMarked
package io.pawl.core.internal.replica.store;

import org.jspecify.annotations.NullMarked;
