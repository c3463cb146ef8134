// SPDX-License-Identifier: Apache-2.0
/** Restoring a backup on a running cluster, which concerns every feature. */
@NullMarked
package io.pawl.secrets.features.restore;

import org.jspecify.annotations.NullMarked;
