// SPDX-License-Identifier: Apache-2.0
/** Tests that encrypt the log of a Ratis example application with keys from a Pawl cluster. */
@NullMarked
package io.pawl.app.sealed;

import org.jspecify.annotations.NullMarked;
