// SPDX-License-Identifier: Apache-2.0
/** The transit engine. */
@NullMarked
package io.pawl.secrets.features.transit;

import org.jspecify.annotations.NullMarked;
