// SPDX-License-Identifier: Apache-2.0
/** The AppRole login method. */
@NullMarked
package io.pawl.secrets.features.approle;

import org.jspecify.annotations.NullMarked;
