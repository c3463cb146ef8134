// SPDX-License-Identifier: Apache-2.0
/** What an application calls: {@link io.pawl.app.replica.database.Database}. */
@NullMarked
package io.pawl.app.replica.database;

import org.jspecify.annotations.NullMarked;
