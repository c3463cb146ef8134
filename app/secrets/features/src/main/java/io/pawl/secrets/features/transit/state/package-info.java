// SPDX-License-Identifier: Apache-2.0
/** Named, versioned keys with which members encrypt data that clients store themselves. */
@NullMarked
package io.pawl.secrets.features.transit.state;

import org.jspecify.annotations.NullMarked;
