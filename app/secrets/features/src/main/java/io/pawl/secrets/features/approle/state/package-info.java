// SPDX-License-Identifier: Apache-2.0
/** The replicated state of the AppRole login method. */
@NullMarked
package io.pawl.secrets.features.approle.state;

import org.jspecify.annotations.NullMarked;
