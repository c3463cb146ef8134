// SPDX-License-Identifier: Apache-2.0
/** What an application calls: {@link io.pawl.core.internal.replica.database.Database}. */
@NullMarked
package io.pawl.core.internal.replica.database;

import org.jspecify.annotations.NullMarked;
