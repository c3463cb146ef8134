// SPDX-License-Identifier: Apache-2.0
/** Tests the state machine with every slice of the catalog. */
@NullMarked
package io.pawl.secrets.features.state;

import org.jspecify.annotations.NullMarked;
