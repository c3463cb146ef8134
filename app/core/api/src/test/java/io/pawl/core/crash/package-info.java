// SPDX-License-Identifier: Apache-2.0
/// Kills an application on Pawl while it sets up its database.
@NullMarked
package io.pawl.core.crash;

import org.jspecify.annotations.NullMarked;
